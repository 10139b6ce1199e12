package dev.lockstep.harness.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.SourceDigest;
import dev.lockstep.tlc.internal.released.ReleasedTexts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes the digest that identifies a spec in a {@link Checkpoint}. The digest covers the
 * configuration and the spec's modules. It omits supplementary modules, such as proofs, if the
 * model does not use them.
 */
final class SpecDigest {

  private static final int DIGITS = 16;

  /**
   * Matches the names of supplementary modules. The digest omits those that the model does not use,
   * so that adding one to a protocol does not invalidate existing checkpoints.
   */
  private static final Pattern SUPPLEMENT =
      Pattern.compile("(?!.*(Failure|Fault)Free).*(Latitude|ForLogs|Proof|Invariant|Free|Walk).*");

  /** The modules that release 71b5edbc added to existing protocols, other than supplements. */
  private static final Set<String> LATER_MODULES =
      Set.of("MCRaftPlay.tla", "MCDurablePromisePlay.tla");

  private final List<Path> modules = new ArrayList<>();
  private final String config;

  /** Lists the modules of {@code source}, of which the model uses those in {@code used}. */
  SpecDigest(SpecSource source, List<Path> used) throws IOException {
    List<String> usedNames = used.stream().map(SpecDigest::name).toList();
    for (Path directory : source.directories()) {
      try (Stream<Path> files = Files.list(directory)) {
        files
            .filter(file -> name(file).endsWith(".tla"))
            .filter(
                file -> usedNames.contains(name(file)) || !SUPPLEMENT.matcher(name(file)).matches())
            .sorted()
            .forEach(modules::add);
      }
    }
    this.config = source.config();
  }

  /** Returns the digest for new checkpoints, which ignores comments. */
  String withoutComments() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path module : modules) {
      all.append(name(module)).append(SourceDigest.ofModule(SpecSource.text(module)));
    }
    return digest(all.append(SourceDigest.ofConfiguration(config)).toString().getBytes(UTF_8));
  }

  /**
   * Returns the digests that releases up to 9e96f2d3 may have stored for this spec. They hashed the
   * exact bytes, so the catalog's files are hashed with the comments that they had then.
   *
   * @param inherited the names of the modules that come from other protocols
   */
  Set<String> ofEarlierReleases(Set<String> inherited) throws IOException {
    ReleasedTexts released = ReleasedTexts.load();
    List<String> configs = new ArrayList<>(released.configurations(config));
    configs.add(config);
    // The catalog supplies none of the modules, only the inherited ones, or all of them.
    List<Predicate<String>> origins = List.of(name -> false, inherited::contains, name -> true);
    Set<String> digests = new HashSet<>();
    for (Predicate<String> isFromCatalog : origins) {
      byte[] allModules = concatenate(released, isFromCatalog);
      for (String text : configs) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(allModules);
        all.writeBytes(text.getBytes(UTF_8));
        digests.add(digest(all.toByteArray()));
      }
    }
    return digests;
  }

  private byte[] concatenate(ReleasedTexts released, Predicate<String> isFromCatalog)
      throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path module : modules) {
      if (LATER_MODULES.contains(name(module))) {
        continue;
      }
      Optional<String> old =
          isFromCatalog.test(name(module).replaceFirst("\\.tla$", ""))
              ? released.module(SpecSource.text(module))
              : Optional.empty();
      all.writeBytes(name(module).getBytes(UTF_8));
      all.writeBytes(old.isPresent() ? old.get().getBytes(UTF_8) : Files.readAllBytes(module));
    }
    return all.toByteArray();
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String digest(byte[] bytes) {
    return SourceDigest.sha256(bytes).substring(0, DIGITS);
  }
}
