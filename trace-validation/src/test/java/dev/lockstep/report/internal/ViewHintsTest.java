package dev.lockstep.report.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.catalog.internal.Diagram;
import dev.lockstep.diagram.internal.ViewHints;
import dev.lockstep.tlc.Spec;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.SpecSource;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the hints of the state view are found, checked and merged into its settings. */
final class ViewHintsTest {

  @TempDir Path directory;

  @Test
  void a_spec_needs_no_hints() throws Exception {
    module("Root", "", "");

    assertThat(hints()).isEmpty();
  }

  @Test
  void a_module_overrides_the_hints_of_all_modules_that_it_extends() throws Exception {
    module("Base", "", "{'none': [0], 'variables': {'log': {'label': 'base', 'colour': 'term'}}}");
    module("Middle", "EXTENDS Base", "{'variables': {'log': {'label': 'middle'}}}");
    module("Root", "EXTENDS Middle, Base", "{'none': [1], 'variables': {'role': {'label': 'r'}}}");

    assertThat(text(hints()))
        .isEqualTo(
            "{'none':[1],'variables':{'log':{'label':'middle','colour':'term'},'role':{'label':'r'}}}");
  }

  @Test
  void null_removes_an_inherited_hint() throws Exception {
    module("Base", "", "{'nodes': ['Server'], 'variables': {'log': {'show': 'folded'}}}");
    module("Root", "EXTENDS Base", "{'nodes': null, 'variables': {'log': {'show': null}}}");

    assertThat(text(hints())).isEqualTo("{'variables':{'log':{}}}");
  }

  @Test
  void hints_of_an_instantiated_module_apply_only_if_the_spec_has_their_variables()
      throws Exception {
    module("Same", "", "{'variables': {'log': {'label': 'same'}}}");
    module("Abstract", "", "{'shared': 'abstract', 'variables': {'chosen': {'label': 'c'}}}");
    module("Root", "S == INSTANCE Same\nA == INSTANCE Abstract WITH chosen <- log", "");

    assertThat(text(hints())).isEqualTo("{'variables':{'log':{'label':'same'}}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_byte_order_mark_and_crlf_make_no_difference(String encoding) throws Exception {
    module("Root", "", "");
    Files.writeString(
        directory.resolve("Root.view.json"),
        "\uFEFF{\r\n\"shared\": \"Zürich\"\r\n}\r\n",
        Charset.forName(encoding));

    assertThat(text(hints())).isEqualTo("{'shared':'Zürich'}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'nodes': [                                   | not valid JSON: Unexpected end-of-input
          {} {}                                         | not valid JSON: Trailing token
          {'shared': 'a', 'shared': 'b'}                | Duplicate field 'shared'
          ` `                                           | the file of hints must be a JSON object
          {'node': []}                                  | unknown member "node"; did you mean nodes?
          {'nodes': 'Server'}                           | nodes must be a list
          {'nodes': ['Servers']}                        | no such constant or variable; did you mean Server?
          {'cards': {'tm': ['logs']}}                   | cards.tm[0] names "logs"
          {'variables': {'rol': {}}}                    | no such variable; did you mean role?
          {'variables': {'log': {'color': 'term'}}}     | did you mean colour?
          {'variables': {'log': {'show': 'box'}}}       | variables.log.show must be one of badge,
          {'variables': {'log': {'offset': 'base.n'}}}  | variables.log.offset names "base"
          {'variables': {'log': {'when': {'up': true}}}}| variables.log.when.up names "up"
          {'down': {'role': {}}}                        | down.role must be a string, an integer
          {'colours': {'leader': '#f00'}}               | colours.leader must be one of green,
          """)
  void wrong_hints_name_the_file_and_the_cause(String hints, String cause) throws Exception {
    module("Base", "", hints);
    module("Root", "EXTENDS Base", "");

    assertThatExceptionOfType(SpecException.class)
        .isThrownBy(this::hints)
        .withMessageContaining(cause)
        .extracting(SpecException::file)
        .isEqualTo(directory.resolve("Base.view.json").toString());
  }

  @Test
  void hints_that_are_not_in_utf8_are_rejected() throws Exception {
    module("Root", "", "");
    Path file = directory.resolve("Root.view.json");
    Files.writeString(file, "{\"shared\": \"Zürich\"}", StandardCharsets.ISO_8859_1);

    assertThatExceptionOfType(SpecException.class)
        .isThrownBy(this::hints)
        .withMessageContaining("not in UTF-8")
        .extracting(SpecException::file)
        .isEqualTo(file.toString());
  }

  @Test
  void an_error_has_the_line_of_the_wrong_hint() throws Exception {
    module("Root", "", "{\r\n'cards': {'tm': [\r\n'log',\r\n'rolle']}}");

    assertThatExceptionOfType(SpecException.class)
        .isThrownBy(this::hints)
        .extracting(SpecException::line)
        .isEqualTo(4);
  }

  @Test
  @Tag("ci")
  void the_settings_combine_the_spec_its_hints_and_its_diagram() throws Exception {
    module(
        "Root",
        """
        CONSTANTS Server, N
        VARIABLES role, msgs
        Init == role = "idle" /\\ msgs = {[type |-> "Ping", from |-> N]}
        Next == UNCHANGED <<role, msgs>>
        """,
        "{'routes': {'Ping': {'from': '$from', 'to': 'hinted'}}}");
    SpecSource source = source("INIT Init NEXT Next CONSTANTS Server = {s1, s2} N = 2");
    Diagram diagram =
        new Diagram(
            "msgs",
            Map.of("TM", "tm", "*", "$1"),
            Map.of("Ping", new Diagram.Route("a", "b"), "Pong", new Diagram.Route("tm", "$to")),
            Map.of());

    try (Spec spec = Spec.load(source)) {
      JsonNode settings = ViewSettings.of(spec, source, Optional.of(diagram), Map.of());

      assertThat(text(settings.path("hints")))
          .isEqualTo(
              "{'routes':{'Ping':{'from':'$from','to':'hinted'},'Pong':{'from':'tm','to':'$to'}},"
                  + "'network':['msgs']}");
      assertThat(text(settings))
          .contains(
              "'order':['role','msgs']",
              "'processes':['tm']",
              "'sets':{'Server':['s1','s2']}",
              "'families':[{'name':'Server','nodes':['s1','s2']}]",
              "'records':[['type','from']]");
    }
  }

  private void module(String name, String body, String hints) throws IOException {
    Files.writeString(
        directory.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + body + "\n====\n");
    if (!hints.isEmpty()) {
      Files.writeString(directory.resolve(name + ".view.json"), hints.replace('\'', '"'));
    }
  }

  private SpecSource source(String config) {
    return new SpecSource("Root", List.of(directory), "Root.cfg", config);
  }

  private JsonNode hints() throws SpecException {
    return ViewHints.of(source(""), List.of("log", "role"), List.of("Server")).merged();
  }

  private static String text(JsonNode json) {
    return json.toString().replace('"', '\'');
  }
}
