package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.internal.sessions.HashCache;
import dev.lockstep.tlc.internal.sessions.ValueRepresentations;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.StringValue;

/**
 * A converter between TLC's values and Lockstep's values that caches its results. When a value
 * differs only in part from an earlier one, only the new parts are converted. Successive states
 * therefore share their unchanged parts, both as TLC's values and as Lockstep's. This class is
 * thread-safe.
 */
public class CachingConverter extends ValueConverter {

  private static final int CACHE_SIZE = 1 << 12;

  private record Pair(tlc2.value.impl.Value tlc, Value ours) {}

  private final HashCache<tlc2.value.impl.Value> byHash = new HashCache<>(CACHE_SIZE);
  private final HashCache<Pair> byIdentity = new HashCache<>(CACHE_SIZE);

  @Override
  public tlc2.value.impl.Value toTlc(Value value) {
    if (value.kind() == Value.INTEGER) {
      return super.toTlc(value);
    }
    ValueRepresentations forms = ValueRepresentations.of(value);
    if (forms.tlc() instanceof tlc2.value.impl.Value attached) {
      return attached;
    }
    var known = byHash.get(value.hash());
    if (known == null) {
      known = super.toTlc(value);
      byHash.put(value.hash(), known, value);
    }
    if (!value.isAtom()) {
      value.attach(new ValueRepresentations(forms.tla(), known));
    }
    return known;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // comparing would cost as much as converting
  protected Value convert(tlc2.value.impl.Value value) {
    if (value instanceof IntValue || value instanceof StringValue || value instanceof ModelValue) {
      return super.convert(value);
    }
    int identity = System.identityHashCode(value);
    Pair known = byIdentity.get(identity);
    if (known == null || known.tlc() != value) {
      known = new Pair(value, super.convert(value));
      byIdentity.put(identity, known, known.ours());
    }
    return known.ours();
  }
}
