package dev.lockstep.tlc.engine.internal.programs;

import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.engine.internal.loading.ModuleResolver;
import dev.lockstep.tlc.internal.AbsolutePaths;
import dev.lockstep.tlc.internal.ModulePath;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tla2sany.drivers.InitException;
import tla2sany.drivers.SANY;
import tla2sany.drivers.SemanticException;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.parser.ParseException;
import tla2sany.semantic.Errors;
import util.FilenameToStream;
import util.ToolIO;

/**
 * Parses a module that is named on a command line. Imported modules are looked for in the module's
 * folder, the current folder, the library folders, the class path and the bundled modules.
 */
final class ModuleParser implements FilenameToStream, AutoCloseable {

  /** The last phase of the parser that runs. */
  enum Depth {
    SYNTAX,
    NAMES,
    LEVELS
  }

  /**
   * The result of parsing.
   *
   * @param isComplete whether the parser has run to its end, with or without semantic errors
   */
  record Parsed(SpecObj spec, boolean isComplete, String syntaxOutput, String semanticOutput) {
    boolean hasErrors() {
      return !isComplete || logs().anyMatch(log -> log.getNumAbortsAndErrors() > 0);
    }

    List<String> warnings() {
      return logs().flatMap(log -> Stream.of(log.getWarnings())).distinct().toList();
    }

    /** Returns the messages about conflicts between extended modules, and all the others. */
    private Stream<Errors> logs() {
      return Stream.of(spec.getGlobalContextErrors(), spec.getSemanticErrors());
    }
  }

  private static final String SUFFIX = ".tla";

  private final String module;
  private final Path file;
  private final List<Path> folders = new ArrayList<>();
  private final ModuleResolver resolver;

  ModuleParser(String name, List<String> libraries, List<Path> classPath) throws IOException {
    Path given = AbsolutePaths.of(Path.of(withSuffix(name)));
    String fileName = String.valueOf(given.getFileName());
    module = fileName.substring(0, fileName.length() - SUFFIX.length());
    folders.add(Objects.requireNonNull(given.getParent()));
    folders.add(Path.of("").toAbsolutePath());
    for (String library : libraries) {
      folders.add(Path.of(library).toAbsolutePath());
    }
    List<Path> path = new ArrayList<>(folders);
    path.add(ModulePath.STANDARD_MODULES);
    path.addAll(classPath);
    resolver = new ModuleResolver(new SpecSource(module, path, "", ""), /* isForSearch= */ false);
    resolver.disableOverrides();
    // Only a name without a folder can stand for a module of a library.
    file = withSuffix(name).equals(fileName) ? resolve(module, true).toPath() : given;
  }

  /** Returns the folders in the system property {@code TLA-Library}. */
  static List<String> libraries() {
    return List.of(System.getProperty("TLA-Library", "").split(File.pathSeparator, -1));
  }

  private static String withSuffix(String name) {
    return name.endsWith(SUFFIX) ? name : name + SUFFIX;
  }

  boolean exists() {
    return Files.isRegularFile(file);
  }

  Parsed parse(Depth depth) throws IOException {
    PrintStream out = ToolIO.out;
    PrintStream err = ToolIO.err;
    try {
      Parsed first = parseOnce(depth);
      return first.hasErrors() && resolver.adaptBundled(module) ? parseOnce(depth) : first;
    } finally {
      ToolIO.out = out;
      ToolIO.err = err;
    }
  }

  private Parsed parseOnce(Depth depth) {
    SpecObj spec = new SpecObj(module + SUFFIX, this);
    ByteArrayOutputStream syntax = new ByteArrayOutputStream();
    ByteArrayOutputStream semantics = new ByteArrayOutputStream();
    boolean isComplete = false;
    try {
      SANY.frontEndInitialize(spec, printTo(syntax));
      SANY.frontEndParse(spec, ToolIO.out, /* validatePCalTranslation= */ false);
      if (depth != Depth.SYNTAX) {
        SANY.frontEndSemanticAnalysis(spec, printTo(semantics), depth == Depth.LEVELS);
      }
      isComplete = true;
    } catch (InitException | ParseException | SemanticException e) {
      // The parser has printed the reason.
    } catch (RuntimeException | StackOverflowError e) {
      ToolIO.out.println("The parser has failed on module " + module + ": " + e);
    }
    return new Parsed(
        spec,
        isComplete,
        syntax.toString(StandardCharsets.UTF_8),
        semantics.toString(StandardCharsets.UTF_8));
  }

  private static PrintStream printTo(ByteArrayOutputStream buffer) {
    ToolIO.out = new PrintStream(buffer, true, StandardCharsets.UTF_8);
    ToolIO.err = ToolIO.out;
    return ToolIO.out;
  }

  /**
   * Returns the user's own file if there is one. The resolver might return a copy with a PlusCal
   * translation, but editors attach the parser's messages to the file that it names.
   */
  @Override
  public File resolve(String name, boolean isModule) {
    for (Path folder : folders) {
      File own = new TLAFile(folder.resolve(isModule ? withSuffix(name) : name).toString(), this);
      if (own.isFile() && isUtf8(own)) {
        return own;
      }
      if (own.isFile()) {
        break;
      }
    }
    return resolver.resolve(name, isModule);
  }

  private static boolean isUtf8(File file) {
    try {
      return SpecSource.isUtf8(file.toPath());
    } catch (IOException e) {
      // The parser reports that it cannot read the file.
      return true;
    }
  }

  @Override
  public String getFullPath() {
    return resolver.getFullPath();
  }

  @Override
  public boolean isStandardModule(String name) {
    return resolve(name, true) instanceof TLAFile found && found.isLibraryModule();
  }

  @Override
  public void close() throws IOException {
    resolver.close();
  }
}
