package dev.lockstep.tlc.engine.internal.loading;

import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.common.internal.result.ResultCode;
import dev.lockstep.common.internal.text.TextInput;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.CheckSession;
import dev.lockstep.tlc.engine.internal.TlcCompatibility;
import dev.lockstep.tlc.engine.internal.syntax.AlgorithmMap;
import dev.lockstep.tlc.internal.LoadingPurpose;
import dev.lockstep.tlc.internal.ModulePath;
import dev.lockstep.tlc.internal.settings.CheckRequest;
import dev.lockstep.tlc.internal.spec.PackedFile;
import dev.lockstep.tlc.internal.spec.TemporaryDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import util.FilenameToStream;
import util.ToolIO;

/**
 * Locates modules and the configuration for TLC, which can read them only from files. Modules in a
 * jar, including the standard modules, are unpacked into a directory that is private to this spec.
 * TLC's own resolver unpacks them into the shared temporary directory, where two processes would
 * overwrite each other's files.
 */
public final class ModuleResolver implements FilenameToStream, LoadingPurpose, AutoCloseable {

  private static final String STANDARD_MODULES = "tla2sany/StandardModules/";

  private static final String MODULE_SUFFIX = ".tla";

  private final List<Path> path;
  private final String rootFile;
  private final TemporaryDirectory temporary;
  private final Path scratch;
  private final Path config;
  private final boolean isForSearch;
  private final boolean hasPossible;
  private final Optional<String> openedModule = CheckSession.request().openedModule();
  private final ConcurrentMap<String, Path> originalFiles = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, Path> read = new ConcurrentHashMap<>();
  private final Map<Path, PlusCalTranslation.Translation> translated = new ConcurrentHashMap<>();

  private final Set<String> resolved = ConcurrentHashMap.newKeySet();
  private final BundledModules bundled = new BundledModules();
  private final OpenJars jars = new OpenJars();
  private final ModuleOverrides overrides;
  private final Map<String, Path> redirected = new ConcurrentHashMap<>();
  private final Map<String, Path> bundledCopies = new ConcurrentHashMap<>();
  private final Set<String> notInJava = new ConcurrentSkipListSet<>();
  private final Set<String> warnings = new ConcurrentSkipListSet<>();

  private final Set<Diagnostic> textWarnings =
      new ConcurrentSkipListSet<>(Comparator.comparing(Diagnostic::text));
  private volatile boolean usesOverrides = true;

  public ModuleResolver(SpecSource source, boolean isForSearch) throws IOException {
    this.isForSearch = isForSearch;
    this.hasPossible = !ConfigTokens.possibleForLockstep(source.config()).isEmpty();
    this.path = source.directories();
    this.rootFile = source.module() + MODULE_SUFFIX;
    this.overrides = new ModuleOverrides(path);
    this.temporary = TemporaryDirectory.create("lockstep-spec-");
    this.scratch = temporary.path();
    this.config = scratch.resolve(configFile(source));
    // Append a newline, because TLC does not end a line comment at the end of the file.
    Files.writeString(config, ConfigTokens.forTlc(source.config()) + "\n");
    File original = new File(source.configName());
    if (original.isFile() && original.canRead()) {
      checkEncodingOfStrings(original.toString(), Files.readAllBytes(original.toPath()));
    }
  }

  /**
   * Records an error if a string in a file has invalid bytes, because it would differ from the same
   * string in a valid file. Such bytes are harmless in a comment.
   */
  private void checkEncodingOfStrings(String file, byte[] bytes) throws IOException {
    TextInput.Decoded decoded = TextInput.decodeWithErrors(bytes);
    if (!decoded.invalid().isEmpty()) {
      var parts = new StringsAndComments(ModuleText.withoutSurroundings(decoded.text()));
      int invalid = parts.firstInString(decoded.invalid());
      if (invalid >= 0) {
        textWarnings.add(
            ResultCode.GUESSED_ENCODING.with(
                "%s:%d: a string is not in UTF-8: save the file as UTF-8"
                    .formatted(file, parts.line(invalid))));
      }
    }
  }

  /** Records a warning that a file is not used in the way that its author may expect. */
  public void warn(String warning) {
    warnings.add(warning);
  }

  List<Diagnostic> warnings() {
    return Stream.concat(
            warnings.stream().map(ResultCode.UNUSED_JAVA_OVERRIDE::with), textWarnings.stream())
        .toList();
  }

  @Override
  public boolean isForSearch() {
    return isForSearch;
  }

  @Override
  public List<String> postconditionModules() {
    List<String> modules = new ArrayList<>();
    for (String name : CheckSession.request().postconditions()) {
      if (name.indexOf('!') > 0) {
        modules.add(name.substring(0, name.indexOf('!')));
      }
    }
    if (hasPossible) {
      modules.add(BundledModules.POSSIBLE);
    }
    return modules;
  }

  /** Returns the name of the configuration to pass to TLC, which appends {@code .cfg} to it. */
  public static String configBaseName(SpecSource source) {
    return source.module();
  }

  private static String configFile(SpecSource source) {
    return configBaseName(source) + ".cfg";
  }

  /** Returns the path of a resolved module, or just its file name if it was not resolved. */
  String fileOf(String module) {
    Path file = originalFiles.get(module + MODULE_SUFFIX);
    return file == null ? module + MODULE_SUFFIX : file.toString();
  }

  /**
   * Returns the file that TLC read for a module, unless the module is from a library or was not
   * resolved.
   */
  Optional<Path> moduleFile(String module) {
    return Optional.ofNullable(read.get(module + MODULE_SUFFIX));
  }

  /**
   * Returns the files that TLC read for the resolved modules that are not from a library, sorted by
   * name.
   */
  List<Path> modules() {
    return read.entrySet().stream()
        .filter(module -> module.getKey().endsWith(MODULE_SUFFIX))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Records that the operators of a module are not evaluated in Java, because its class does not
   * link against this TLC.
   */
  public void notInJava(String module) {
    notInJava.add(module);
  }

  /** Returns the spec's modules whose Java classes could not be used. */
  List<String> notInJava() {
    return notInJava.stream().filter(resolved::contains).toList();
  }

  /**
   * Returns the names of the bundled modules in use that only declare the names of theorems and
   * provers.
   */
  List<String> stubModules() {
    return bundled.stubModules();
  }

  /** Returns the names of the modules that TLC has asked for, in alphabetical order. */
  public List<String> moduleNames() {
    return resolved.stream().map(ModuleResolver::moduleName).distinct().sorted().toList();
  }

  /** Returns the Java classes that implement the operators of the bundled modules in use. */
  public List<Class<?>> bundledClasses() {
    return moduleNames().stream()
        .filter(BundledModules.JAVA_OPERATOR_CLASSES::containsKey)
        .<Class<?>>map(BundledModules.JAVA_OPERATOR_CLASSES::get)
        .toList();
  }

  /**
   * Returns files that contain the bundled modules in use that a plain TLC lacks and can evaluate.
   */
  List<Path> bundledModules() {
    return bundled.modulesWithOperators().stream()
        .filter(bundled::worksWithoutJava)
        .map(
            module ->
                bundledCopies.computeIfAbsent(
                    module, name -> lastingCopy(Path.of(name + MODULE_SUFFIX), bundled.text(name))))
        .toList();
  }

  /**
   * Adapts the bundled modules to a spec that could not be loaded.
   *
   * @return whether the adaptation has made the spec parse, so that loading should be retried
   */
  public boolean adaptBundled(String root) throws IOException {
    if (bundled.modules().isEmpty()) {
      return false;
    }
    boolean adapted = false;
    Optional<String> errors = parserErrors(root);
    while (errors.isPresent() && bundled.adapt(errors.get())) {
      adapted = true;
      unpackBundled();
      errors = parserErrors(root);
    }
    if (errors.isPresent()) {
      bundled.restoreIfMissed(errors.get());
      unpackBundled();
    }
    return adapted && errors.isEmpty();
  }

  private void unpackBundled() throws IOException {
    for (String module : bundled.modules()) {
      Files.writeString(standardModule(module + MODULE_SUFFIX), bundled.text(module));
    }
  }

  /** Parses the spec, and returns the parser's whole output if the parser rejects it. */
  private Optional<String> parserErrors(String root) {
    SpecObj spec = new SpecObj(root, this);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream before = ToolIO.out;
    try (PrintStream listening = new PrintStream(output, true, StandardCharsets.UTF_8)) {
      ToolIO.out = listening;
      SANY.frontEndMain(spec, root, listening);
      if (TlcCompatibility.parserErrors(spec).isEmpty()) {
        return Optional.empty();
      }
    } catch (FrontEndException | RuntimeException e) {
      // The parser has printed the reason.
    } finally {
      ToolIO.out = before;
    }
    return Optional.of(output.toString(StandardCharsets.UTF_8));
  }

  /** Returns the directories and jars that may contain operators implemented in Java. */
  public URL[] classPath() {
    return path.stream().map(ModuleResolver::url).toArray(URL[]::new);
  }

  private static URL url(Path location) {
    try {
      return location.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(location + " has no address", e);
    }
  }

  @Override
  public File resolve(String name, boolean isModule) {
    if (isModule) {
      resolved.add(name);
    }
    String fileName = isModule && !name.endsWith(MODULE_SUFFIX) ? name + MODULE_SUFFIX : name;
    if (fileName.equals(config.getFileName().toString())) {
      return config.toFile();
    }
    for (Path location : path) {
      if (location.equals(ModulePath.STANDARD_MODULES) && isOfTlc(fileName)) {
        break;
      }
      Path file = location.resolve(fileName);
      if (Files.isRegularFile(file)) {
        originalFiles.put(fileName, file);
        Path readable = read.computeIfAbsent(fileName, unread -> readableFile(file));
        return new TLAFile(withOverrides(fileName, readable).toString(), false, this);
      }
      if (SpecSource.isJar(location)) {
        Path unpacked = unpack(fileName, location);
        if (unpacked != null) {
          return new TLAFile(withOverrides(fileName, unpacked).toString(), true, this);
        }
      }
    }
    // A module that the user has appended to the root module takes precedence over a bundled one.
    if (isModule && BundledModules.original(moduleName(fileName)).isPresent()) {
      Path appended = read.computeIfAbsent(fileName, this::appendedModule);
      if (appended != null) {
        return new TLAFile(withOverrides(fileName, appended).toString(), false, this);
      }
    }
    Path standard = standardModule(fileName);
    File other = isModule && !Files.exists(standard) ? resolveElsewhere(fileName) : null;
    return other == null ? new TLAFile(standard.toString(), true, this) : other;
  }

  private static boolean isOfTlc(String fileName) {
    return BundledModules.TLC_MODULES.contains(moduleName(fileName))
        || ModuleResolver.class.getClassLoader().getResource(STANDARD_MODULES + fileName) != null;
  }

  /**
   * Looks for a module among the standard modules of the jars on the path, where Apalache keeps its
   * own, and then after the end of the root module. Returns null if it is in neither place.
   */
  private @Nullable File resolveElsewhere(String fileName) {
    for (Path location : path) {
      Path unpacked =
          SpecSource.isJar(location) ? unpack(STANDARD_MODULES + fileName, location) : null;
      if (unpacked != null) {
        return new TLAFile(unpacked.toString(), true, this);
      }
    }
    Path copy = read.computeIfAbsent(fileName, this::appendedModule);
    return copy == null ? null : new TLAFile(copy.toString(), false, this);
  }

  /**
   * Returns a copy of a module that is appended to the root module, or to another module that has
   * been read. The latter is needed if a generated root module extends the user's.
   */
  private @Nullable Path appendedModule(String fileName) {
    Stream<Path> root =
        path.stream().map(folder -> folder.resolve(rootFile)).filter(Files::isRegularFile).limit(1);
    for (Path file :
        Stream.concat(root, originalFiles.values().stream().sorted()).distinct().toList()) {
      try {
        Optional<String> text = AppendedModules.find(moduleName(fileName), SpecSource.text(file));
        if (text.isPresent()) {
          originalFiles.put(fileName, file);
          return lastingCopy(Path.of(fileName), text.get());
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
      }
    }
    return null;
  }

  /** Leaves the user's modules as they are, for a program that parses but does not evaluate. */
  public void disableOverrides() {
    usesOverrides = false;
  }

  /**
   * Returns the file to parse for a module of the user. It is a changed copy if the module is the
   * opened one, or has {@link ModuleOverrides}.
   */
  private Path withOverrides(String fileName, Path file) {
    if (!usesOverrides) {
      return file;
    }
    return redirected.computeIfAbsent(
        fileName,
        unread -> {
          try {
            Optional<String> text = overrides.redirect(moduleName(fileName), file);
            if (openedModule.equals(Optional.of(moduleName(fileName)))) {
              String closed = text.isPresent() ? text.get() : SpecSource.text(file);
              String open = new ModuleText(closed).withoutLocal();
              text = open.equals(closed) ? text : Optional.of(open);
            }
            return text.isEmpty()
                ? file
                : copy(
                    new ByteArrayInputStream(text.get().getBytes(StandardCharsets.UTF_8)),
                    scratch.resolve("redirected").resolve(fileName));
          } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + file + ": " + e.getMessage(), e);
          }
        });
  }

  private static String moduleName(String fileName) {
    return fileName.replace(MODULE_SUFFIX, "");
  }

  /** Returns the replacements for the Java code of the user's copies of well-known modules. */
  public ModuleOverrides overrides() {
    return overrides;
  }

  /**
   * Returns a file that TLC can read: the module itself, or a copy that is in UTF-8 and replaces a
   * missing or outdated PlusCal translation.
   */
  private Path readableFile(Path module) {
    if (!module.toString().endsWith(MODULE_SUFFIX)) {
      return module;
    }
    try {
      AlgorithmMap.remove(moduleName(String.valueOf(module.getFileName())));
      String text = SpecSource.text(module);
      boolean translates = PlusCalTranslation.findUntranslated(text).isPresent();
      checkEncodingOfStrings(module.toString(), Files.readAllBytes(module));
      if (translates) {
        PlusCalTranslation.Translation translation = PlusCalTranslation.translate(module, text);
        translated.put(module, translation);
        return lastingCopy(module, translation.text());
      }
      String chosen = text;
      if (usesOverrides) {
        boolean prefersAlgorithm = CheckSession.request().has(CheckRequest.Flag.PLUSCAL_ALGORITHM);
        PlusCalVersions.Choice choice = PlusCalVersions.choose(module, text, prefersAlgorithm);
        choice.warning().ifPresent(textWarnings::add);
        chosen = choice.text();
      }
      return chosen.equals(text) && SpecSource.isUtf8(module)
          ? module
          : lastingCopy(module, chosen);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy " + module + ": " + e.getMessage(), e);
    }
  }

  /**
   * Writes a copy of a module that lasts until the JVM exits, because later queries on the spec
   * read its modules again.
   */
  private static Path lastingCopy(Path module, String text) {
    try {
      Path copies = Files.createTempDirectory("lockstep-module-");
      Path copy = Files.writeString(copies.resolve(module.getFileName()), text);
      copies.toFile().deleteOnExit();
      copy.toFile().deleteOnExit();
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy " + module + ": " + e.getMessage(), e);
    }
  }

  /** Returns the PlusCal translations that were generated, by module file. */
  Map<Path, PlusCalTranslation.Translation> translated() {
    return translated;
  }

  /**
   * Unpacks a module from a jar and returns the copy, or null if the jar does not contain the
   * module.
   */
  private @Nullable Path unpack(String fileName, Path jar) {
    Path file = scratch.resolve("library").resolve(fileName);
    if (!fileName.endsWith(MODULE_SUFFIX) || Files.exists(file)) {
      return Files.exists(file) ? file : null;
    }
    try {
      Optional<byte[]> module = jars.read(jar, fileName);
      if (module.isEmpty()) {
        return null;
      }
      checkEncodingOfStrings(jar + "!/" + fileName, module.get());
      return copy(new ByteArrayInputStream(module.get()), file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + jar + ": " + e.getMessage(), e);
    }
  }

  private Path standardModule(String fileName) {
    Path file = scratch.resolve("standard").resolve(fileName);
    if (!fileName.endsWith(MODULE_SUFFIX) || Files.exists(file)) {
      return file;
    }
    String name = fileName.substring(0, fileName.length() - MODULE_SUFFIX.length());
    try {
      // Another jar on the class path may have a module of TLC 1.8, whose Java code is unusable.
      boolean isOurs =
          BundledModules.TLC_MODULES.contains(name) && !TlcCompatibility.hasExtensionModules();
      Optional<byte[]> module =
          PackedFile.read(ModuleResolver.class.getClassLoader(), STANDARD_MODULES + fileName)
              .filter(found -> !isOurs)
              .or(() -> bundled.use(name).map(text -> text.getBytes(StandardCharsets.UTF_8)));
      if (module.isPresent()) {
        copy(new ByteArrayInputStream(module.get()), file);
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path copy(InputStream stream, Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.copy(stream, file);
    return file;
  }

  @Override
  public String getFullPath() {
    return String.join(File.pathSeparator, path.stream().map(Path::toString).toList());
  }

  @Override
  public boolean isStandardModule(String moduleName) {
    return ((TLAFile) resolve(moduleName, true)).isLibraryModule();
  }

  /**
   * Returns whether a module comes with TLC or Lockstep, rather than from a directory or jar on the
   * spec's path.
   */
  public boolean isPacked(String module) {
    return resolve(module, true).toPath().startsWith(scratch.resolve("standard"));
  }

  /**
   * Returns whether {@code module} is a bundled module that the spec uses and that defines
   * operators.
   */
  public boolean isBundled(String module) {
    return bundled.modulesWithOperators().contains(module);
  }

  /** Deletes the unpacked files. TLC must already have read them. */
  @Override
  public void close() throws IOException {
    try (temporary) {
      jars.close();
    }
  }
}
