package dev.lockstep.catalog.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.tlc.internal.SourceDigest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of protocols, with their specs and models. A protocol is a directory with a {@code
 * models.json}, two levels below {@link #ROOT}. Every jar and directory on the class path is
 * searched, so another jar can add its own protocols.
 */
public final class Catalog {

  /** The resource directory that contains one directory for each chapter. */
  static final String ROOT = "dev/lockstep/specs";

  /** The name of the file that describes a protocol. */
  static final String FILE = "models.json";

  private static final String SCENARIOS = "/scenarios";
  private static final String MODULE = ".tla";
  private static final String HINTS = ".view.json";

  /**
   * Maps a temporary directory to the folders from which its files were copied. There is no entry
   * if the files came from the class path.
   */
  private static final Map<String, List<Path>> ORIGINS = new ConcurrentHashMap<>();

  /**
   * The cached catalog of the class path. The class path does not change, and reading it takes
   * longer with each protocol.
   */
  private static @Nullable Catalog classPathCatalog;

  private final SequencedMap<String, Protocol> protocols;
  private final Set<String> withoutCode;
  private final ProtocolNames names;
  private final ProtocolHierarchy extensions;
  private final ClassLoader resources;

  private Catalog(
      SortedMap<String, Protocol> protocols, Set<String> withoutCode, ClassLoader resources) {
    this.withoutCode = withoutCode;
    this.extensions = new ProtocolHierarchy(protocols, withoutCode);
    this.protocols = extensions.complete();
    this.names = new ProtocolNames(this.protocols);
    this.resources = resources;
  }

  /**
   * Reads the catalog from the class path of this class. If the system property {@code
   * lockstep.specs} names folders of specs, reads only those folders instead.
   *
   * @throws CatalogException if a {@code models.json} is malformed, two protocols have the same
   *     name, or a protocol extends an unknown protocol or (directly or indirectly) itself
   */
  public static Catalog load() {
    return chosenFolders().map(Catalog::load).orElseGet(Catalog::classPathCatalog);
  }

  /** Returns the folders that the system property names, if it names any. */
  private static Optional<ClassLoader> chosenFolders() {
    List<Path> folders = SpecFolders.parseFolders(System.getProperty(SpecFolders.PROPERTY, ""));
    return folders.isEmpty() ? Optional.empty() : Optional.of(SpecFolders.of(folders));
  }

  /**
   * Returns whether {@link #load()} would find a protocol with exactly this name. This is much
   * faster, because it parses no file.
   */
  public static boolean isProtocol(String name) {
    ClassLoader resources = chosenFolders().orElse(Catalog.class.getClassLoader());
    try {
      for (URL root : Collections.list(resources.getResources(ROOT))) {
        if (read(root, FILE, 3).keySet().stream()
            .anyMatch(file -> file.substring(file.indexOf('/') + 1).equals(name + "/" + FILE))) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException("the specs on the class path cannot be read", e);
    }
  }

  private static synchronized Catalog classPathCatalog() {
    if (classPathCatalog == null) {
      classPathCatalog = load(Catalog.class.getClassLoader());
    }
    return classPathCatalog;
  }

  /**
   * Reads the catalog only from the given folders, which are laid out like the project's {@code
   * specs} folder. {@link #extract} sees later changes to their files.
   *
   * @throws CatalogException in the same cases as {@link #load()}, and if a folder contains no
   *     specs
   */
  public static Catalog of(List<Path> folders) {
    return load(SpecFolders.of(folders));
  }

  /**
   * Reads the catalog from the class path of {@code resources}.
   *
   * @throws CatalogException if a {@code models.json} is malformed, two protocols have the same
   *     name, or a protocol extends an unknown protocol or (directly or indirectly) itself
   */
  static Catalog load(ClassLoader resources) {
    SortedMap<String, Protocol> protocols = new TreeMap<>();
    Set<String> withoutCode = new HashSet<>();
    try {
      for (URL root : Collections.list(resources.getResources(ROOT))) {
        for (Map.Entry<String, byte[]> file : read(root, FILE, 3).entrySet()) {
          JsonNode tree = ModelsFile.tree(file.getKey(), file.getValue());
          Protocol protocol = ModelsFile.parse(file.getKey(), tree);
          if (!ModelsFile.hasCode(file.getKey(), tree)) {
            withoutCode.add(protocol.name());
          }
          if (protocols.putIfAbsent(protocol.name(), protocol) != null) {
            throw new IllegalStateException("two protocols are named " + protocol.name());
          }
        }
      }
      return new Catalog(protocols, withoutCode, resources);
    } catch (IOException e) {
      throw new UncheckedIOException("the specs on the class path cannot be read", e);
    } catch (IllegalStateException e) {
      throw CatalogException.of(e);
    }
  }

  /**
   * Returns all protocols, sorted by chapter and then by name. Each protocol is followed by the
   * protocols that extend it.
   */
  public List<Protocol> protocols() {
    return List.copyOf(protocols.values());
  }

  /** Returns the protocols that {@code protocol} extends, the nearest first. */
  public List<Protocol> bases(Protocol protocol) {
    return extensions.bases(protocol).stream().map(base -> protocol(base.name())).toList();
  }

  /**
   * Returns {@code protocol}, followed by all protocols that extend it directly or indirectly.
   * Entries without Java code are left out, because they only reuse its modules.
   */
  public List<Protocol> withExtensions(Protocol protocol) {
    return protocols().stream()
        .filter(
            other -> other.equals(protocol) || (hasCode(other) && bases(other).contains(protocol)))
        .toList();
  }

  /**
   * Returns the protocol with the given name, spec name or alias. Case and hyphens are ignored.
   *
   * @throws UnknownNameException if no protocol or more than one matches. The message suggests the
   *     closest name
   */
  public Protocol protocol(String name) {
    return names.protocol(name);
  }

  /** Returns the modules of the problems that the protocols solve, such as {@code AtomicCommit}. */
  public List<String> problems() {
    return protocols.values().stream().flatMap(each -> each.problem().stream()).distinct().toList();
  }

  /**
   * Returns the first protocol that solves a problem. Case and hyphens in the problem's name are
   * ignored.
   */
  public Optional<Protocol> solution(String problem) {
    Optional<String> plain = Optional.of(Nearest.normalise(problem));
    return protocols.values().stream()
        .filter(each -> each.problem().map(Nearest::normalise).equals(plain))
        .findFirst();
  }

  /**
   * Copies the files of {@code protocol} to a temporary directory, because TLC can only read files.
   * The directory also gets the modules of the protocols that it extends, and the shared modules in
   * the folders of their chapters.
   *
   * @throws CatalogException if two of these protocols have a module of the same name
   */
  public SpecFiles extract(Protocol protocol) {
    SortedMap<String, byte[]> own = files(protocol);
    SortedMap<String, byte[]> inherited = new TreeMap<>();
    for (Protocol base : bases(protocol)) {
      for (Map.Entry<String, byte[]> file : files(base).entrySet()) {
        if (!isModuleOrHints(file.getKey())) {
          continue;
        }
        if (own.containsKey(file.getKey())
            || inherited.put(file.getKey(), file.getValue()) != null) {
          throw new CatalogException(
              "%s cannot extend %s: there is another file %s, rename one of the two"
                  .formatted(protocol.name(), base.name(), file.getKey()));
        }
      }
    }
    for (String chapter : chapters(protocol)) {
      sharedModules(chapter)
          .forEach(
              (file, content) -> {
                if (!own.containsKey(file)) {
                  inherited.putIfAbsent(file, content);
                }
              });
    }
    SortedMap<String, Protocol> borrowed = borrowed(protocol);
    contents(borrowed).forEach((file, content) -> inherited.putIfAbsent(file, content));
    try {
      SpecFiles files = SpecFiles.create(protocol, own, inherited);
      List<Path> folders =
          Stream.of(
                  withBases(protocol).stream().map(Protocol::path),
                  chapters(protocol).stream().map(Catalog::pathOf),
                  borrowed.values().stream().map(Protocol::path))
              .flatMap(paths -> paths)
              .flatMap(path -> sourceFolder(path).stream())
              .toList();
      if (!folders.isEmpty()) {
        ORIGINS.put(files.directory().toString(), folders);
      }
      return files;
    } catch (IOException e) {
      throw new UncheckedIOException("the files of " + protocol.name() + " cannot be copied", e);
    }
  }

  /**
   * Returns the original of a file that {@link #extract} copied from a folder. If no source folder
   * has the file, returns the path at which it should be. Returns any other file unchanged.
   */
  public static Path origin(Path copy) {
    List<Path> folders = ORIGINS.getOrDefault(String.valueOf(copy.getParent()), List.of());
    if (folders.isEmpty()) {
      return copy;
    }
    String name = String.valueOf(copy.getFileName());
    return folders.stream()
        .map(folder -> folder.resolve(name))
        .filter(Files::exists)
        .findFirst()
        .orElseGet(() -> folders.getFirst().resolve(name));
  }

  /**
   * Returns the folder with the files of {@code protocol}, or empty if they come from the class
   * path.
   */
  public Optional<Path> folder(Protocol protocol) {
    return sourceFolder(protocol.path());
  }

  private Optional<Path> sourceFolder(String path) {
    return resources instanceof SpecFolders folders ? folders.locate(path) : Optional.empty();
  }

  /**
   * Returns the chapters whose shared modules a protocol can use: its own chapter, the chapters of
   * the protocols that it extends, and the chapter that contains its problem.
   */
  public List<String> chapters(Protocol protocol) {
    List<Protocol> parts = withBases(protocol);
    return Stream.concat(
            parts.stream().map(Protocol::chapter),
            parts.stream().flatMap(part -> chapterOfProblem(part).stream()))
        .distinct()
        .toList();
  }

  /**
   * Returns the chapter whose folder contains the module of the protocol's problem. Protocols of
   * several chapters can solve the same problem, but only one chapter has the module.
   */
  private Optional<String> chapterOfProblem(Protocol protocol) {
    return protocol
        .problem()
        .map(problem -> problem + MODULE)
        .filter(file -> !files(protocol).containsKey(file))
        .flatMap(
            file ->
                Stream.concat(Stream.of(protocol), protocols.values().stream())
                    .map(Protocol::chapter)
                    .distinct()
                    .filter(chapter -> sharedModules(chapter).containsKey(file))
                    .findFirst());
  }

  /**
   * Returns the problem modules that a protocol, or a protocol that it extends, takes from the
   * folder of another solution of the same problem. The result maps each file name to the protocol
   * that owns the file.
   */
  public SortedMap<String, Protocol> borrowed(Protocol protocol) {
    List<Protocol> parts = withBases(protocol);
    SortedMap<String, Protocol> borrowed = new TreeMap<>();
    for (String problem : parts.stream().flatMap(part -> part.problem().stream()).toList()) {
      String file = problem + MODULE;
      if (parts.stream().noneMatch(part -> files(part).containsKey(file))) {
        protocols.values().stream()
            .filter(other -> other.problem().filter(problem::equals).isPresent())
            .filter(other -> files(other).containsKey(file))
            .findFirst()
            .ifPresent(owner -> borrowed.put(file, owner));
      }
    }
    return borrowed;
  }

  private SortedMap<String, byte[]> contents(SortedMap<String, Protocol> owners) {
    SortedMap<String, byte[]> contents = new TreeMap<>();
    owners.forEach(
        (file, owner) -> {
          SortedMap<String, byte[]> files = files(owner);
          files
              .keySet()
              .retainAll(
                  List.of(
                      file,
                      file.replace(MODULE, HINTS),
                      file.replace(MODULE, ModuleForLogs.SUFFIX + MODULE)));
          contents.putAll(files);
        });
    return contents;
  }

  private List<Protocol> withBases(Protocol protocol) {
    return Stream.concat(Stream.of(protocol), bases(protocol).stream()).toList();
  }

  private static String pathOf(String chapter) {
    return ROOT + "/" + chapter;
  }

  /** Returns the modules in the folder of a chapter and their hints, by file name. */
  private Map<String, byte[]> sharedModules(String chapter) {
    Map<String, byte[]> modules = new TreeMap<>();
    try {
      for (URL directory : Collections.list(resources.getResources(pathOf(chapter)))) {
        read(directory, "", 1).forEach(modules::putIfAbsent);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the modules of the chapter " + chapter + " cannot be read", e);
    }
    modules.keySet().removeIf(file -> !isModuleOrHints(file));
    return modules;
  }

  /** Returns whether a file is a module or a module's hints for the state view. */
  private static boolean isModuleOrHints(String file) {
    return file.endsWith(MODULE) || file.endsWith(HINTS);
  }

  /**
   * Returns a digest of the files that make up {@code protocol}: its own files and scenarios, those
   * of the protocols that it extends, and the modules that it shares with other protocols. The
   * digest changes whenever one of these files changes.
   */
  public String digest(Protocol protocol) {
    MessageDigest digest = SourceDigest.newSha256();
    for (Protocol part : withBases(protocol)) {
      files(part).forEach((name, bytes) -> add(digest, name, bytes));
      scenarios(part)
          .forEach((name, text) -> add(digest, name, text.getBytes(StandardCharsets.UTF_8)));
    }
    for (String chapter : chapters(protocol)) {
      sharedModules(chapter).forEach((name, bytes) -> add(digest, name, bytes));
    }
    contents(borrowed(protocol)).forEach((name, bytes) -> add(digest, name, bytes));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void add(MessageDigest digest, String name, byte[] bytes) {
    digest.update((name + "/" + bytes.length + "/").getBytes(StandardCharsets.UTF_8));
    digest.update(bytes);
  }

  private SortedMap<String, byte[]> files(Protocol protocol) {
    try {
      for (URL directory : Collections.list(resources.getResources(protocol.path()))) {
        return read(directory, "", 1);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the files of " + protocol.name() + " cannot be read", e);
    }
    throw new IllegalArgumentException("not a protocol of this catalog: " + protocol.name());
  }

  /**
   * Returns whether {@code protocol} has a Java implementation. An entry without one is a spec that
   * only serves to check third-party code. Such a spec is more abstract than its bases, so it
   * inherits their modules but not their constants or diagram.
   */
  public boolean hasCode(Protocol protocol) {
    return !withoutCode.contains(protocol.name());
  }

  /** Returns whether the folder of {@code protocol} contains its {@link Protocol#proofModule}. */
  public boolean hasProof(Protocol protocol) {
    return resource(protocol, protocol.proofModule() + MODULE).isPresent();
  }

  /**
   * Returns a summary of the proof of {@code protocol}, if it has a proof and the summary is
   * pinned.
   *
   * @throws CatalogException if the pinned file is malformed
   */
  public Optional<ProofSummary> proof(Protocol protocol) {
    return proofFile(protocol, ProofSummary::read);
  }

  /**
   * Returns the module whose specification the proof of {@code protocol} is about, if the pinned
   * summary names it. This module need not be the protocol's spec.
   *
   * @throws CatalogException if the pinned file is malformed
   */
  public Optional<String> provedModule(Protocol protocol) {
    return proofFile(protocol, json -> json.path("module").asText(""))
        .filter(module -> !module.isEmpty());
  }

  private <T> Optional<T> proofFile(Protocol protocol, Function<JsonNode, T> reader) {
    Optional<URL> file = resource(protocol, ProofSummary.FILE);
    if (file.isEmpty() || !hasProof(protocol)) {
      return Optional.empty();
    }
    try (InputStream in = file.get().openStream()) {
      return Optional.of(reader.apply(ModelsFile.JSON.readTree(in)));
    } catch (IOException | IllegalArgumentException e) {
      throw new CatalogException(
          "%s of %s cannot be read: `lockstep pin %2$s` regenerates it"
              .formatted(ProofSummary.FILE, protocol.name()));
    }
  }

  private Optional<URL> resource(Protocol protocol, String file) {
    return resources.resources(protocol.path() + "/" + file).findFirst();
  }

  /** Returns the texts of the golden scenarios of {@code protocol}, by name. */
  public SortedMap<String, String> scenarios(Protocol protocol) {
    SortedMap<String, String> scenarios = new TreeMap<>();
    try {
      for (URL folder : Collections.list(resources.getResources(protocol.path() + SCENARIOS))) {
        read(folder, "", 1)
            .forEach(
                (file, bytes) ->
                    scenarios.put(
                        file.replaceFirst("\\.txt$", ""),
                        new String(bytes, StandardCharsets.UTF_8)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the scenarios of " + protocol.name() + " cannot be read", e);
    }
    return scenarios;
  }

  /**
   * Reads the files below {@code root} whose path ends with {@code suffix}. The keys of the result
   * are paths relative to {@code root}.
   */
  private static SortedMap<String, byte[]> read(URL root, String suffix, int depth)
      throws IOException {
    URI uri;
    try {
      uri = root.toURI();
    } catch (URISyntaxException e) {
      throw new IOException("not a valid class path location: " + root, e);
    }
    if (!uri.getScheme().equals("jar")) {
      return read(Path.of(uri), suffix, depth);
    }
    // Open a private file system. The one that belongs to the URI is shared by the whole JVM, so
    // closing it would break its other users.
    String[] jarAndEntry = uri.getRawSchemeSpecificPart().split("!/", 2);
    try (FileSystem jar = FileSystems.newFileSystem(Path.of(URI.create(jarAndEntry[0])))) {
      return read(jar.getPath("/" + jarAndEntry[1]), suffix, depth);
    }
  }

  private static SortedMap<String, byte[]> read(Path root, String suffix, int depth)
      throws IOException {
    SortedMap<String, byte[]> contents = new TreeMap<>();
    try (Stream<Path> found = Files.walk(root, depth)) {
      for (Path file : found.filter(Files::isRegularFile).toList()) {
        if (endsWith(file, suffix) && !isIgnored(file)) {
          contents.put(
              root.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
        }
      }
    }
    return contents;
  }

  private static boolean endsWith(Path file, String suffix) {
    return suffix.isEmpty() || file.endsWith(suffix);
  }

  /**
   * Returns whether a file is documentation, a hidden file or an editor's backup. Folders contain
   * such files next to the specs.
   */
  private static boolean isIgnored(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.endsWith(".md") || name.endsWith("~") || name.startsWith(".");
  }
}
