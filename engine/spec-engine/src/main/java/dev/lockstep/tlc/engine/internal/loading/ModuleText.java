package dev.lockstep.tlc.engine.internal.loading;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a TLA+ module, with the heads of its definitions. */
final class ModuleText {

  private static final Pattern HEADER =
      Pattern.compile("-{4,}\\s*MODULE\\s+\\w+\\s*-{4,}(?:\\s*EXTENDS\\s+\\w+(?:\\s*,\\s*\\w+)*)?");

  /** Matches a head. Its groups are the indentation, LOCAL, the name and the parameters. */
  private static final Pattern HEAD =
      Pattern.compile(
          "(?m)^(\\h*)(LOCAL\\s+)?(\\w+)\\h*"
              + "(?:\\(((?:[\\w\\s,]++|\\([\\s_,]*\\))*+)\\))?\\s*==(?!=)");

  private static final Pattern PARAMETER = Pattern.compile("(\\w+)\\s*(\\([^)]*\\))?");

  private final String text;
  private final String code;
  private final Map<String, MatchResult> heads = new HashMap<>();

  ModuleText(String text) {
    this.text = text;
    this.code = new StringsAndComments(text).withBlankComments();
    // A definition in a LET is indented further than a definition of the module.
    HEAD.matcher(code)
        .results()
        .forEach(
            head ->
                heads.merge(
                    head.group(3),
                    head,
                    (first, later) ->
                        later.group(1).length() < first.group(1).length() ? later : first));
  }

  /** Blanks the text around a module, which the parser ignores. The module keeps its offsets. */
  static String withoutSurroundings(String file) {
    Matcher header = HEADER.matcher(file);
    int end = file.lastIndexOf("====");
    return header.find() && end > header.start()
        ? Pattern.compile(".+")
                .matcher(file.substring(0, header.start()))
                .replaceAll(line -> " ".repeat(line.group().length()))
            + file.substring(header.start(), end)
        : file;
  }

  /** Returns the names of the definitions that are neither indented nor local. */
  Set<String> exported() {
    return heads.values().stream()
        .filter(head -> head.group(1).isEmpty() && head.group(2) == null)
        .map(head -> head.group(3))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the text in which the module exports everything. All else keeps its position, and the
   * modules inside this one stay as they are.
   */
  String withoutLocal() {
    StringBuilder changed = new StringBuilder(text);
    Matcher token =
        Pattern.compile("(-{4,}\\s*MODULE\\b)|(={4,})|(\\bLOCAL\\b)|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"")
            .matcher(code);
    int depth = 0;
    while (token.find()) {
      if (token.group(1) != null) {
        depth++;
      } else if (token.group(2) != null) {
        depth = Math.max(0, depth - 1);
      } else if (token.group(3) != null && depth == 1) {
        changed.replace(token.start(), token.end(), " ".repeat(token.group().length()));
      }
    }
    return changed.toString();
  }

  boolean is(String otherText) {
    return text.equals(otherText);
  }

  boolean defines(String name) {
    return heads.containsKey(name);
  }

  /** Returns whether both modules define an operator, with the same kinds of parameters. */
  boolean definesLike(ModuleText other, String name) {
    return defines(name) && other.defines(name) && arities(name).equals(other.arities(name));
  }

  private List<Long> arities(String name) {
    return parameters(name)
        .map(each -> Objects.toString(each.group(2), "").chars().filter(c -> c == '_').count())
        .toList();
  }

  private Stream<MatchResult> parameters(String name) {
    return PARAMETER.matcher(Objects.toString(head(name).group(4), "")).results();
  }

  private MatchResult head(String name) {
    return Objects.requireNonNull(heads.get(name));
  }

  /**
   * Returns the text in which some operators call those of the same names in another module. Their
   * former bodies stay in place under other names, so the end of a body need not be found.
   */
  String delegating(Set<String> names, String module) {
    Matcher header = HEADER.matcher(code);
    if (!header.find()) {
      return text;
    }
    StringBuilder changed = new StringBuilder(text);
    names.stream()
        .map(this::head)
        .filter(head -> head.start() >= header.end())
        .sorted(Comparator.comparingInt((MatchResult head) -> head.start()).reversed())
        .forEach(head -> changed.insert(head.end(), callAndNewHead(head, module)));
    return changed
        .insert(header.end(), " LOCAL %1$s == INSTANCE %1$s ".formatted(module))
        .toString();
  }

  private String callAndNewHead(MatchResult head, String module) {
    String name = head.group(3);
    String arguments = "";
    String declared = "";
    if (head.group(4) != null) {
      arguments =
          parameters(name).map(each -> each.group(1)).collect(Collectors.joining(", ", "(", ")"));
      declared = "(" + head.group(4).replaceAll("\\s+", " ") + ")";
    }
    String inserted =
        " %s!%s%s LOCAL %2$s_asWritten%s ==".formatted(module, name, arguments, declared);
    // The bullets of a list must keep their column.
    String restOfLine = code.substring(head.end()).lines().findFirst().orElse("");
    return restOfLine.contains("/\\") || restOfLine.contains("\\/")
        ? inserted + "\n" + " ".repeat(head.end() - code.lastIndexOf('\n', head.end() - 1) - 1)
        : inserted;
  }
}
