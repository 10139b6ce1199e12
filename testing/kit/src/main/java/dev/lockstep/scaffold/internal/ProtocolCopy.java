package dev.lockstep.scaffold.internal;

import static dev.lockstep.kit.internal.Texts.capitalize;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.PromiseStatus;
import dev.lockstep.catalog.internal.ProofSummary;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.ResultsPage;
import dev.lockstep.trace.internal.WholeFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the files of a protocol under a new name, as a starting point for a new protocol. The spec
 * is always copied. When this class is used inside a clone of the Lockstep repository, the code is
 * copied too.
 */
public final class ProtocolCopy {

  private static final String BINDINGS =
      "conformance/src/main/java/dev/lockstep/conformance/internal";
  private static final Path SERVICES =
      Path.of("conformance/src/main/resources/META-INF/services/dev.lockstep.conformance.Binding");

  /** Matches a line of a boxed TLA+ comment, which is 77 columns wide. */
  private static final Pattern BOXED = Pattern.compile("(?m)^[(][*]( .*)[*][)]$");

  private static final Pattern NOT_COPIED =
      Pattern.compile("(?m)^  \"(?:aliases\": .*|promise\": \\{\\R(?:    .*\\R)*  \\},)\\R");

  /** Matches the last cell of a row in a page's table of properties. */
  private static final Pattern PROVED = Pattern.compile("(?m)[|] proved [|]$");

  /** Matches the file of a module, and the file of its hints for the state view. */
  private static final Pattern MODULE_FILE = Pattern.compile("(\\w+)[.](?:tla|view[.]json)");

  private final Protocol from;
  private final String chapter;
  private final String name;
  private final int chapterNumber;

  /** The files to write, with their contents. */
  private final SequencedMap<Path, String> texts = new LinkedHashMap<>();

  /**
   * Creates an empty copy, without reading or writing any file.
   *
   * @param from the protocol to copy
   * @param chapter the folder and Java package of the new protocol's chapter
   * @param name the new name, with hyphens between words
   */
  public ProtocolCopy(Protocol from, String chapter, String name, int chapterNumber) {
    this.from = from;
    this.chapter = chapter;
    this.name = name;
    this.chapterNumber = chapterNumber;
  }

  /** Returns the files that belong to the new protocol so far. */
  public List<Path> files() {
    return List.copyOf(texts.keySet());
  }

  /**
   * Adds the spec and its models.
   *
   * @param folder the folder of the protocol to copy
   * @param specs the directory that will contain the folder of the new protocol's chapter
   * @param alone whether to omit the protocol's pages and the scenarios of its code
   */
  public void addSpec(Path folder, Path specs, boolean alone) throws IOException {
    add(folder, specs.resolve(chapter).resolve(name));
    // The aliases and the promise of the original protocol do not apply to the copy.
    texts.replaceAll(
        (file, text) ->
            file.endsWith("models.json") ? NOT_COPIED.matcher(text).replaceAll("") : text);
    keepInvariantsOfProof(specs.resolve(chapter).resolve(name));
    // The copy is meant to be changed, and would then claim a proof that it does not have.
    texts
        .keySet()
        .removeIf(
            file ->
                file.endsWith(ProofSummary.FILE) || file.toString().matches(".*Proof[.](tla|cfg)"));
    texts.replaceAll(
        (file, text) -> file.endsWith(ResultsPage.FILE) ? ResultsPage.withoutProof(text) : text);
    texts.replaceAll(
        (file, text) ->
            file.toString().endsWith(".md") && !file.endsWith(ResultsPage.FILE)
                ? PROVED.matcher(PromiseStatus.removeFrom(text)).replaceAll("| model checked |")
                : text);
    if (alone) {
      texts.keySet().removeIf(file -> !file.toString().matches(".*[.](tla|cfg|json)"));
      Path page = specs.resolve(chapter).resolve(name).resolve("page.json");
      if (texts.containsKey(page)) {
        // The drawings belong to the page and the scenarios, which are not copied.
        ObjectNode settings = (ObjectNode) new JsonMapper().readTree(texts.get(page));
        settings.remove("drawings");
        // These parts name variables and constants, so they would break as the user edits the spec.
        settings.remove("play");
        if (settings.at("/playgrounds/0").has("constants")) {
          settings.withArrayProperty("playgrounds").remove(0);
        }
        texts.put(page, settings.toPrettyString() + "\n");
      }
    }
    if (!chapter.equals(from.chapter())) {
      String all = String.join("\n", texts.values());
      for (Path module : list(folder.resolveSibling(""), 1)) {
        String file = module.getFileName().toString();
        Path target = specs.resolve(chapter).resolve(file);
        Matcher moduleFile = MODULE_FILE.matcher(file);
        if (moduleFile.matches() && all.contains(moduleFile.group(1)) && Files.notExists(target)) {
          texts.put(target, Files.readString(module));
        }
      }
    }
  }

  /** If models use the proof module, renames it so that it no longer counts as a proof. */
  private void keepInvariantsOfProof(Path folder) {
    String proof = module(name) + "Proof";
    String text = texts.remove(folder.resolve(proof + ".tla"));
    Pattern mention = Pattern.compile("\\b" + proof + "\\b");
    boolean isUsed =
        texts.entrySet().stream()
            .filter(file -> file.getKey().toString().matches(".*([.]tla|models[.]json)"))
            .anyMatch(file -> mention.matcher(file.getValue()).find());
    if (text == null || !isUsed) {
      return;
    }
    String lemmas = module(name) + "Lemmas";
    texts.put(folder.resolve(lemmas + ".tla"), text);
    texts.replaceAll((file, old) -> realignBoxes(mention.matcher(old).replaceAll(lemmas)));
  }

  /**
   * Returns whether the protocol's code in the clone {@code root} can be copied, which requires one
   * package for the cores and one class for the binding.
   */
  public boolean canCopyCode(Path root) {
    return !Files.notExists(binding(root));
  }

  private Path binding(Path root) {
    return root.resolve(BINDINGS).resolve(from.chapter()).resolve(from.spec() + "Code.java");
  }

  /** Adds the files of the code in the clone {@code root}. Requires {@link #canCopyCode}. */
  public void addCode(Path root) throws IOException {
    Path code = binding(root);
    for (String kind : List.of("main", "test")) {
      Path java = root.resolve("impl/src").resolve(kind).resolve("java/dev/lockstep");
      Path core = java.resolve(from.chapter()).resolve(packageName(from.name()));
      if (Files.isDirectory(core)) {
        add(core, java.resolve(chapter).resolve(packageName(name)));
      }
    }
    Path target = root.resolve(BINDINGS).resolve(chapter);
    add(code, target.resolve(module(name) + "Code.java"));
    if (Files.notExists(target.resolve("package-info.java"))) {
      add(code.resolveSibling("package-info.java"), target.resolve("package-info.java"));
    }
  }

  /**
   * Writes all files.
   *
   * @throws FileAlreadyExistsException if one of the files exists, in which case nothing is written
   */
  public void write() throws IOException {
    for (Path file : texts.keySet()) {
      if (Files.exists(file)) {
        throw new FileAlreadyExistsException(file.toString());
      }
    }
    for (Map.Entry<Path, String> text : texts.entrySet()) {
      Files.createDirectories(text.getKey().toAbsolutePath().getParent());
      WholeFile.write(text.getKey(), text.getValue());
    }
  }

  /** Registers the binding of the new protocol as a service, and exports its cores. */
  public void register(Path root) throws IOException {
    Path services = root.resolve(SERVICES);
    String line = "dev.lockstep.conformance.internal." + chapter + "." + module(name) + "Code\n";
    WholeFile.write(services, Files.readString(services) + line);

    Path sources = root.resolve("impl/src/main/java");
    Path descriptor = sources.resolve("module-info.java");
    String exports =
        texts.keySet().stream()
            .filter(file -> file.startsWith(sources))
            .map(file -> sources.relativize(file.resolveSibling("")).toString())
            .map(folder -> folder.replace(File.separatorChar, '.'))
            .filter(javaPackage -> !javaPackage.contains(".internal"))
            .distinct()
            .map(javaPackage -> "  exports " + javaPackage + ";\n")
            .collect(Collectors.joining());
    String text = Files.readString(descriptor);
    WholeFile.write(descriptor, text.substring(0, text.lastIndexOf('}')) + exports + "}\n");
  }

  private void add(Path source, Path target) throws IOException {
    for (Path file : list(source, Integer.MAX_VALUE)) {
      Path place =
          Files.isDirectory(source) ? target.resolve(source.relativize(file).toString()) : target;
      String renamed = renamed(place.getFileName().toString());
      texts.put(
          place.resolveSibling(renamed),
          realignBoxes(renamed(Files.readString(file, StandardCharsets.UTF_8))));
    }
  }

  private static List<Path> list(Path folder, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(folder, depth)) {
      return new ArrayList<>(files.filter(Files::isRegularFile).sorted().toList());
    }
  }

  private String renamed(String text) {
    String plain = from.name().replace('-', ' ');
    String renamed =
        text.replace("dev.lockstep." + from.chapter(), "dev.lockstep." + chapter)
            .replace("conformance.internal." + from.chapter(), "conformance.internal." + chapter)
            .replace("\"chapter\": \"" + from.chapter() + "\"", "\"chapter\": \"" + chapter + "\"")
            .replace(
                "\"chapterNumber\": " + from.chapterNumber(), "\"chapterNumber\": " + chapterNumber)
            .replace("chapter " + from.chapterNumber(), "chapter " + chapterNumber)
            .replace(from.spec(), module(name))
            .replace(from.name(), name)
            .replace(packageName(from.name()), packageName(name))
            .replace(capitalize(plain), capitalize(name.replace('-', ' ')))
            .replace(plain, name.replace('-', ' '));
    return chapter.equals(from.chapter())
        ? renamed
        : renamed.replace("](../", "](../../" + from.chapter() + "/");
  }

  /** Realigns the right edge of boxed comments after names have changed. */
  private static String realignBoxes(String text) {
    return BOXED
        .matcher(text)
        .replaceAll(
            line -> Matcher.quoteReplacement("(*%-73s*)".formatted(line.group(1).stripTrailing())));
  }

  /** Converts a protocol name to the name of a module or class, such as {@code AtMostOnce}. */
  static String module(String name) {
    StringBuilder module = new StringBuilder();
    for (String word : name.split("-", -1)) {
      module.append(capitalize(word));
    }
    return module.toString();
  }

  private static String packageName(String name) {
    return name.replace("-", "");
  }
}
