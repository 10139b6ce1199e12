package dev.lockstep.prover.internal.run;

import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.prover.internal.smt.Expr;
import dev.lockstep.prover.internal.smt.Symbol;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Orders the obligations of a wrong spec so that one that stays open comes early. No obligation is
 * omitted, so a poor order only costs time.
 */
final class ObligationOrder {
  private final Set<Long> ofRightSpec = new HashSet<>();
  private final Set<String> openBefore = new HashSet<>();

  ObligationOrder(ProofObligations right) {
    Fingerprints fingerprints = new Fingerprints();
    right.all().forEach(obligation -> ofRightSpec.add(fingerprints.of(obligation)));
  }

  /**
   * Returns all obligations. Those whose guard or goal differs from the right spec come first, and
   * among them those that stayed open for an earlier wrong spec.
   */
  List<Obligation> of(ProofObligations wrong) {
    Fingerprints fingerprints = new Fingerprints();
    return wrong.all().stream()
        .sorted(
            Comparator.comparing((Obligation one) -> ofRightSpec.contains(fingerprints.of(one)))
                .thenComparing(one -> !openBefore.contains(one.title())))
        .toList();
  }

  void noteOpen(Obligation obligation) {
    openBefore.add(obligation.title());
  }

  /** Hashes formulas by their structure, because each translation has its own symbols. */
  private static final class Fingerprints {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final IdentityHashMap<Object, Long> known = new IdentityHashMap<>();

    long of(Obligation obligation) {
      return mix(
          mix(obligation.title().hashCode(), of(obligation.hypotheses().guard())),
          of(obligation.goal()));
    }

    private long of(Expr term) {
      Long hash = known.get(term);
      if (hash == null) {
        hash = mix(term.op().name().hashCode(), ofLabel(term));
        for (Expr operand : term.operands()) {
          hash = mix(hash, of(operand));
        }
        known.put(term, hash);
      }
      return hash;
    }

    private long ofLabel(Expr term) {
      if (term.label() instanceof Symbol symbol) {
        // The definition mentions the symbol itself, which then counts only with its name.
        long name = symbol.toString().hashCode();
        if (known.putIfAbsent(symbol, name) == null) {
          known.put(symbol, mix(name, of(symbol.definition())));
        }
        return known.getOrDefault(symbol, name);
      }
      boolean isFree = term.free().contains(term);
      return isFree ? 0 : term.label().toString().hashCode();
    }

    private static long mix(long hash, long part) {
      return Long.rotateLeft((hash + part) * MULTIPLIER, 29);
    }
  }
}
