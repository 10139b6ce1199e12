package dev.lockstep.site.internal.playground;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.Catalog;
import dev.lockstep.catalog.internal.Protocol;
import dev.lockstep.catalog.internal.SpecModule;
import dev.lockstep.site.internal.code.JavaCodeIndex;
import dev.lockstep.site.internal.project.ProjectFiles;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.internal.spec.ExtendedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** The definitions of a spec: their comments as plain sentences, their TLA+, and their Java. */
final class Definitions {

  /** Matches the delimiters of a comment, and the rulers that frame it. */
  private static final Pattern MARKS =
      Pattern.compile("^[-=*()\\\\\\s]+$|^\\\\\\*+|^\\(\\*+|\\*+\\)?\\s*$");

  /** Matches a definition whose body begins with block comments, which are the group. */
  private static final Pattern OPENING_COMMENT =
      Pattern.compile("[^=]*==\\s*((?:\\(\\*.*?\\*\\)\\s*)++)", Pattern.DOTALL);

  private final Map<String, String> byName = new HashMap<>();
  private final Map<String, List<String>> commentsByName = new HashMap<>();
  private final List<String> modules;

  /** Reads the root module of {@code source} and the modules that it extends. */
  Definitions(SpecSource source) throws IOException {
    modules = List.copyOf(ExtendedModules.of(source.module(), source.directories()).keySet());
    for (String module : modules) {
      for (Path directory : source.directories()) {
        Path file = directory.resolve(module + ".tla");
        if (Files.isRegularFile(file)) {
          SpecModule.read(module + ".tla", SpecSource.text(file))
              .definitions()
              .forEach(each -> byName.putIfAbsent(each.name(), each.text()));
          break;
        }
      }
    }
  }

  Set<String> names() {
    return byName.keySet();
  }

  /**
   * Returns the comment of a definition, or an empty string. Many specs describe a definition in a
   * box at the start of its body, and a comment above it then introduces a whole section.
   */
  String comment(String name) {
    return commentParts(name).getFirst().strip();
  }

  /** Returns the reason that an action's comment gives for its steps without effect. */
  Optional<String> reasonForNoChange(String name) {
    return commentParts(name).stream().skip(1).findFirst();
  }

  private List<String> commentParts(String name) {
    return commentsByName.computeIfAbsent(
        name, added -> List.of(wholeComment(name).split("If nothing changes: ", 2)));
  }

  private String wholeComment(String name) {
    List<String> above =
        byName.getOrDefault(name, "").lines().takeWhile(Definitions::isComment).toList();
    Matcher opening = OPENING_COMMENT.matcher(formula(name));
    boolean isInBody =
        opening.lookingAt() && (above.isEmpty() || opening.group(1).startsWith("(***"));
    return (isInBody ? opening.group(1).lines().map(String::strip) : above.stream())
        .map(line -> MARKS.matcher(line).replaceAll(""))
        .collect(Collectors.joining(" "))
        .replaceAll("\\s+", " ")
        .strip();
  }

  /** Returns a definition without the comment above it, or an empty string. */
  String formula(String name) {
    return String.join(
        "\n", byName.getOrDefault(name, "").lines().dropWhile(Definitions::isComment).toList());
  }

  private static boolean isComment(String line) {
    return line.startsWith("\\*") || line.startsWith("(*");
  }

  /** Returns the Java of some actions by name, if the sources and a compiler are available. */
  ObjectNode code(Catalog catalog, Protocol protocol, Set<String> actions) throws IOException {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    Optional<Path> root = ProjectFiles.rootOf(catalog, protocol);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (root.isPresent() && compiler != null) {
      ProjectFiles project = new ProjectFiles(root.get(), catalog, List.of(protocol));
      List<String> wanted = new ArrayList<>(modules);
      protocol.bases().forEach(base -> wanted.add(catalog.protocol(base).spec()));
      JavaCodeIndex index = JavaCodeIndex.read(project, compiler);
      for (String name : actions) {
        wanted.stream()
            .flatMap(module -> index.of(module, name).stream())
            .findFirst()
            .ifPresent(code -> json.putArray(name).add(code.name()).add(code.text()));
      }
    }
    return json;
  }
}
