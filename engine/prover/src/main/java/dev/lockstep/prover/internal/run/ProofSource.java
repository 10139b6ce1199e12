package dev.lockstep.prover.internal.run;

import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecFiles;
import dev.lockstep.prover.internal.proof.Proof;
import dev.lockstep.prover.internal.proof.ProofObligations;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.term.ModuleTree;
import dev.lockstep.tlc.internal.term.ModuleTrees;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input files and settings of a proof.
 *
 * @param spec the proof's module, with the configuration of a small model, which may be empty
 * @param overrides the definitions that replace constant operators. Otherwise, a configuration only
 *     supplies the missing types of constants
 * @param protocolSpec the module of the protocol's spec, if the proof is from the catalog
 * @param invariants the names of the invariants to prove instead of the module's theorems, if any
 */
public record ProofSource(
    SpecSource spec,
    Map<String, String> overrides,
    Optional<String> protocolSpec,
    List<String> invariants,
    Part part) {

  /** The proofs that a protocol may have. A user's own proof counts as {@code MAIN}. */
  public enum Part {
    MAIN,
    ON_WIRE,
    LIVENESS
  }

  /** Creates the source of a user's own proof. */
  public ProofSource(SpecSource spec, Map<String, String> overrides) {
    this(spec, overrides, Optional.empty(), List.of(), Part.MAIN);
  }

  /** Returns a source that asks for these invariants instead of the module's theorems. */
  public ProofSource withInvariants(List<String> names) {
    return new ProofSource(spec, overrides, protocolSpec, List.copyOf(names), part);
  }

  /** Returns the source of a protocol's proof. The protocol must have a proof. */
  public static ProofSource of(SpecFiles files) throws IOException {
    return of(files, specSource(files, files.protocol().proofModule()), Part.MAIN);
  }

  /** Returns a source in the files of a protocol, with the protocol's overrides. */
  public static ProofSource of(SpecFiles files, SpecSource spec, Part part) {
    Protocol protocol = files.protocol();
    return new ProofSource(
        spec, protocol.substitutions(), Optional.of(protocol.spec()), List.of(), part);
  }

  /**
   * Returns the source of the proof that a protocol sends only what its wire spec allows, if the
   * wire spec {@code XWire} has a module {@code XOnWireProof}. That proof is about the steps of the
   * other protocol, so its own configuration supplies the overrides.
   */
  public static Optional<ProofSource> onWire(SpecFiles files) throws IOException, SpecException {
    String spec = files.protocol().spec();
    String module = spec.replaceFirst("Wire$", "") + "OnWireProof";
    if (!spec.endsWith("Wire") || !Files.exists(files.directory().resolve(module + ".tla"))) {
      return Optional.empty();
    }
    SpecSource source = specSource(files, module);
    return Optional.of(
        new ProofSource(
            source,
            Configuration.of(source).replacements(),
            Optional.of(spec),
            List.of(),
            Part.ON_WIRE));
  }

  /**
   * Returns the source of a protocol's proof of liveness, {@code XLivenessProof}, if it has one.
   */
  public static Optional<ProofSource> ofLiveness(SpecFiles files) throws IOException {
    String module = files.protocol().livenessProofModule();
    return Files.exists(files.directory().resolve(module + ".tla"))
        ? Optional.of(of(files, specSource(files, module), Part.LIVENESS))
        : Optional.empty();
  }

  /** Returns the sources of the proofs that a protocol has in addition to its main one. */
  public static List<ProofSource> further(SpecFiles files) throws IOException, SpecException {
    return Stream.concat(onWire(files).stream(), ofLiveness(files).stream()).toList();
  }

  private static SpecSource specSource(SpecFiles files, String module) throws IOException {
    Path config = files.directory().resolve(module + ".cfg");
    return new SpecSource(
        module,
        List.of(files.directory()),
        module + ".cfg",
        Files.exists(config) ? SpecSource.text(config) : "");
  }

  /**
   * Returns the source of a proof, taking the overrides for constants with parameters from its
   * configuration.
   */
  public static ProofSource of(SpecSource spec) throws SpecException {
    Map<String, String> overrides = new TreeMap<>(Configuration.of(spec).replacements());
    if (!overrides.isEmpty()) {
      ModuleTree module = ModuleTrees.parse(spec.module(), spec.directories(), Map.of());
      overrides
          .keySet()
          .removeIf(
              name -> module.constants().contains(name) || module.definitions().containsKey(name));
    }
    return new ProofSource(spec, overrides);
  }

  /** Parses the module's theorems. Throws {@code TranslationException} if one is unsupported. */
  public Proof parse() throws SpecException {
    return Proof.of(module());
  }

  /** Parses the module, with the overrides. */
  public ModuleTree module() throws SpecException {
    return ModuleTrees.parse(spec.module(), spec.directories(), overrides);
  }

  /**
   * Translates a proof so that it also covers the constants that the configuration sets to strings
   * or model values.
   */
  static ProofObligations obligations(Proof proof, Configuration config, boolean useContracts) {
    return ProofObligations.of(
        proof,
        config.constants().entrySet().stream()
            .filter(
                one ->
                    one.getValue() instanceof TlaValue.Str
                        || one.getValue() instanceof TlaValue.ModelValue)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()),
        useContracts);
  }

  /**
   * Returns the path of a module's file, or just the file name if the module is packaged in a jar.
   */
  public Path file(String module) {
    return spec.directories().stream()
        .map(directory -> directory.resolve(module + ".tla"))
        .filter(Files::exists)
        .findFirst()
        .map(Catalog::origin)
        .orElse(Path.of(module + ".tla"));
  }
}
