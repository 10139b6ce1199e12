package dev.lockstep.scaffold.internal;

import dev.lockstep.scaffold.internal.SpecSummary.Action;
import dev.lockstep.scaffold.internal.SpecSummary.Variable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates the source of a driver from a template. There is one template resource for each
 * language. In a template, {@code {{name}}} is a placeholder, and a block ends at the line <code>
 *  {{end}}</code>. A block that begins with the line <code>{{each step}}</code> is repeated for
 * each action. A block that begins with <code>{{each variable}}</code> is repeated for each
 * variable.
 *
 * <p>A block that begins with <code>{{with async}}</code> is included only in an asynchronous
 * driver. Such a driver can start a call while an earlier call is still waiting. A block that
 * begins with <code>{{with sync}}</code> is included only in a synchronous driver.
 */
public final class DriverTemplate {

  private static final Pattern BLOCK =
      Pattern.compile(
          "(?ms)^\\{\\{(?:each|with) (step|variable|async|sync)}}\n(.*?)^\\{\\{end}}\n");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  private final DriverLanguage language;
  private final SpecSummary spec;
  private final String name;
  private final boolean isAsync;

  /**
   * Creates a generator.
   *
   * @param name the name of the file without its extension
   * @param isAsync whether the driver supports timers and calls that block on other calls
   */
  public DriverTemplate(DriverLanguage language, SpecSummary spec, String name, boolean isAsync) {
    this.language = language;
    this.spec = spec;
    this.name = name;
    this.isAsync = isAsync;
  }

  /**
   * Returns the source of the driver.
   *
   * @param command the command that runs the driver, which is shown in a comment
   */
  public String text(String command) {
    Map<String, String> whole =
        Map.of(
            "module",
            spec.module(),
            "command",
            command,
            "file",
            name + language.extension(),
            "class",
            name,
            "constants",
            spec.constants().isEmpty() ? "" : " The constants are " + spec.constants());
    List<Map<String, String>> once = List.of(Map.of());
    Map<String, List<Map<String, String>>> blocks =
        Map.of(
            "step",
            spec.actions().stream().map(this::step).toList(),
            "variable",
            spec.variables().stream().map(DriverTemplate::variable).toList(),
            "async",
            isAsync ? once : List.of(),
            "sync",
            isAsync ? List.of() : once);
    String text =
        BLOCK
            .matcher(template())
            .replaceAll(
                block ->
                    Matcher.quoteReplacement(
                        Objects.requireNonNull(blocks.get(block.group(1))).stream()
                            .map(one -> fill(block.group(2), one))
                            .collect(Collectors.joining())));
    return fill(text, whole);
  }

  private Map<String, String> step(Action action) {
    List<String> parameters = new ArrayList<>();
    action.parameters().forEach(parameter -> parameters.add(parameter.name()));
    String method = language.method(action);
    return Map.of(
        "action",
        action.name(),
        "name",
        method,
        "key",
        method.equals(action.name()) ? method : '"' + action.name() + '"',
        "call",
        parameters.isEmpty()
            ? action.name() + (action.isWithoutName() ? ", the steps that have no name" : "")
            : action.name() + "(" + String.join(", ", parameters) + ")",
        "example",
        action.example().map(example -> ", for example with " + example).orElse(""),
        "choices",
        action.choices().stream()
            .map(choice -> '"' + choice + '"')
            .collect(Collectors.joining(", ")),
        "parameters",
        language.parameters(action),
        "arguments",
        language.arguments(action));
  }

  private static Map<String, String> variable(Variable variable) {
    List<String> values = new ArrayList<>();
    if (!variable.first().isEmpty()) {
      values.add("initially " + variable.first());
    }
    variable.later().ifPresent(later -> values.add("later for example " + later));
    return Map.of(
        "name",
        variable.name(),
        "example",
        values.isEmpty() ? "the variable " + variable.name() : String.join(", ", values));
  }

  private static String fill(String text, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found -> {
              String value = values.get(found.group(1));
              // An unknown placeholder belongs to the file as a whole, which is filled in last.
              return Matcher.quoteReplacement(value == null ? found.group() : value);
            });
  }

  private String template() {
    String resource = "drivers/" + language.name().toLowerCase(Locale.ROOT) + ".txt";
    try (InputStream file =
        Objects.requireNonNull(DriverTemplate.class.getResourceAsStream(resource), resource)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
