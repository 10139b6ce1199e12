package dev.lockstep.catalog.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.explanation.GuardReason;
import dev.lockstep.tlc.internal.spec.ConfigValue;
import dev.lockstep.tlc.internal.spec.Configuration;
import dev.lockstep.tlc.internal.spec.PackedFile;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import dev.lockstep.value.TlaValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The files of a protocol in a temporary directory. The directory is deleted by {@link #close}, or
 * at the latest when the JVM exits. This class is thread-safe until it is closed.
 */
public final class SpecFiles implements AutoCloseable {

  /** The subfolder for generated modules, which are not files of the protocol. */
  private static final String GENERATED = "generated";

  private final Protocol protocol;
  private final TemporaryDirectory temporary;
  private final Path directory;
  private final SortedSet<String> inherited;
  private final Optional<AuxiliaryInvariants> invariants;
  private final List<WalkModel> walks;
  private final Optional<Promise> promise;
  private final boolean hasCode;

  /** Cache of parsed configurations. Many models are derived from the same model. */
  private final Map<SpecSource, Configuration> configurations = new ConcurrentHashMap<>();

  private SpecFiles(Protocol protocol, SortedSet<String> inherited, JsonNode modelsFile) {
    this.protocol = protocol;
    try {
      this.invariants = ModelsFile.invariants(protocol, modelsFile);
      this.hasCode = ModelsFile.hasCode(protocol.file(), modelsFile);
      this.promise = ModelsFile.promise(protocol, modelsFile);
      this.walks = ModelsFile.walks(protocol, modelsFile);
    } catch (IllegalStateException e) {
      throw CatalogException.of(e);
    }
    this.inherited = Collections.unmodifiableSortedSet(inherited);
    this.temporary = TemporaryDirectory.create("lockstep-specs-");
    this.directory = temporary.path();
  }

  /**
   * Writes the files to a new temporary directory.
   *
   * @param own the files of the protocol, by name
   * @param inherited the modules of the protocols that it extends, by name
   */
  static SpecFiles create(
      Protocol protocol, SortedMap<String, byte[]> own, SortedMap<String, byte[]> inherited)
      throws IOException {
    SortedSet<String> modules = new TreeSet<>();
    inherited.keySet().stream()
        .filter(file -> file.endsWith(".tla"))
        .forEach(file -> modules.add(file.replaceFirst("\\.tla$", "")));
    SpecFiles files =
        new SpecFiles(
            protocol,
            modules,
            ModelsFile.JSON.readTree(own.getOrDefault("models.json", new byte[0])));
    for (SortedMap<String, byte[]> contents : List.of(own, inherited)) {
      for (Map.Entry<String, byte[]> file : contents.entrySet()) {
        Files.write(files.directory.resolve(file.getKey()), file.getValue());
      }
    }
    return files;
  }

  /** Returns the protocol whose files these are. */
  public Protocol protocol() {
    return protocol;
  }

  /** Returns the temporary directory that contains the files. */
  public Path directory() {
    return directory;
  }

  /** Returns the names of the modules that belong to protocols that this one extends. */
  public SortedSet<String> inherited() {
    return inherited;
  }

  /** Returns the protocol's models for random search. */
  public List<WalkModel> walks() {
    return walks;
  }

  Optional<Promise> promise() {
    return promise;
  }

  /** Returns the model for random search with the given name, if there is one. */
  public Optional<WalkModel> walk(String name) {
    return walks.stream().filter(walk -> walk.model().name().equals(name)).findFirst();
  }

  /**
   * Returns the source of a model as it is checked, which includes the auxiliary {@code invariants}
   * of {@code models.json}. They change neither the states nor the steps of the model.
   */
  public SpecSource withInvariants(Model model) {
    SpecSource own = asWritten(model);
    return invariants
        .filter(auxiliary -> auxiliary.appliesTo(model))
        .map(
            auxiliary ->
                new SpecSource(
                    AuxiliaryInvariants.rootModule(model),
                    List.of(
                        directory, writeRootModule(auxiliary, model, directory.resolve(GENERATED))),
                    own.configName(),
                    own.config() + auxiliary.configLines(model)))
        .orElse(own);
  }

  /**
   * Writes the generated root module into {@code folder}, and returns the folder. The method is
   * synchronized because several threads may check models of the same module.
   */
  private synchronized Path writeRootModule(
      AuxiliaryInvariants auxiliary, Model model, Path folder) {
    Path file = folder.resolve(AuxiliaryInvariants.rootModule(model) + ".tla");
    String text = auxiliary.rootModuleText(model);
    try {
      if (!Files.exists(file) || !Files.readString(file).equals(text)) {
        Files.createDirectories(folder);
        Files.writeString(file, text);
      }
      return folder;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the source of one of the protocol's models, with its own properties only. */
  public SpecSource model(Model model) {
    // A twin may be meant to violate one of the protocol's invariants, and then needs their module.
    return model.kind() == Model.Kind.HOLDS ? asWritten(model) : withInvariants(model);
  }

  private SpecSource asWritten(Model model) {
    if (model.like().isPresent()) {
      Model.Like like = model.like().get();
      Model other =
          walk(like.model()).map(WalkModel::model).orElseGet(() -> protocol.model(like.model()));
      return DerivedConfiguration.source(model, like, asWritten(other), configurations);
    }
    Path config = directory.resolve(model.config());
    try {
      return new SpecSource(
          model.module(),
          List.of(directory),
          model.config(),
          Files.readString(config, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "model " + model.name() + " of " + protocol.name() + " has no file " + model.config(), e);
    }
  }

  /**
   * Writes all files that a standalone TLC needs to check the protocol's models: its modules, the
   * modules that it extends, and the configuration of every model. The modules and configurations
   * that add the protocol's {@code invariants} have names that end in {@code WithInvariants}. The
   * hints for the state view are written too. Existing files of the same name are replaced.
   *
   * @param target the directory, which is created if it does not exist
   * @throws IOException if a file cannot be written
   */
  public void write(Path target) throws IOException {
    Files.createDirectories(target);
    try (DirectoryStream<Path> specs =
        Files.newDirectoryStream(directory, "*.{tla,cfg,view.json}")) {
      for (Path file : specs) {
        Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    String reasons = GuardReason.MODULE + ".tla";
    if (!hasCode && !Files.exists(directory.resolve(reasons))) {
      Files.writeString(
          target.resolve(reasons),
          PackedFile.text(PackedFile.class, "/dev/lockstep/tlc/modules/" + reasons));
    }
    for (Model model :
        Stream.concat(protocol.models().stream(), walks.stream().map(WalkModel::model)).toList()) {
      if (model.like().isPresent()) {
        Files.writeString(target.resolve(model.config()), model(model).config());
      }
      if (invariants.filter(auxiliary -> auxiliary.appliesTo(model)).isPresent()) {
        writeRootModule(invariants.get(), model, target);
        Files.writeString(
            target.resolve(model.config().replaceFirst("(\\.cfg)?$", "WithInvariants.cfg")),
            withInvariants(model).config());
      }
    }
  }

  /**
   * Returns the source of the protocol's own spec, without the bounds of any model.
   *
   * @param constants the values of its constants, by name, except for the constants that the
   *     protocol replaces with an operator
   * @throws IllegalArgumentException if {@code constants} has a value for a constant that the
   *     protocol replaces
   */
  public SpecSource spec(Map<String, TlaValue> constants) {
    StringBuilder config = new StringBuilder();
    config.append("SPECIFICATION ").append(protocol.specification()).append('\n');
    config.append("CHECK_DEADLOCK FALSE\n");
    new TreeMap<>(constants)
        .forEach(
            (name, value) -> {
              requireNotSubstituted(name);
              config.append("CONSTANT " + name + " = " + ConfigValue.text(value) + "\n");
            });
    protocol
        .substitutions()
        .forEach((name, operator) -> config.append("CONSTANT " + name + " <- " + operator + "\n"));
    return new SpecSource(
        protocol.spec(), List.of(directory), "the constants given", config.toString());
  }

  /** Deletes the directory. */
  @Override
  public void close() {
    temporary.close();
  }

  private void requireNotSubstituted(String name) {
    String operator = protocol.substitutions().get(name);
    if (operator != null) {
      throw new IllegalArgumentException(
          "%s cannot be given a value: in %s it is always %s"
              .formatted(name, protocol.name(), operator));
    }
  }
}
