package dev.lockstep.mapping.internal;

import static dev.lockstep.testing.Logs.assertBadInput;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import dev.lockstep.mapping.internal.translation.SpecWords;
import dev.lockstep.testing.Logs;
import dev.lockstep.trace.internal.DocExamples;
import dev.lockstep.trace.internal.LineReader;
import dev.lockstep.trace.internal.Schemas;
import dev.lockstep.trace.internal.TraceEvent;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.TraceSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests reading logs in the formats that systems write. Each event is shown as its line, its step
 * and its values.
 */
class FormatsTest {

  private static final String PAGE = "reference/log-formats.md";
  private static final String PARTS = "'name':'op','args':{'w':'who'},'state':{'job':'job'}";
  private static final String TAKE = "Take(\"ann\") {job=1}";
  private static final String FINISH = "Finish(\"ann\") {job=1}";
  private static final String TAKE_JSON = "{'op':'Take','who':'ann','job':1}";
  private static final String BY_PATTERN =
      "'format':{'pattern':'(?<op>Take|Finish) (?<who>[a-z]+) (?<job>[0-9]+)'}," + PARTS;

  private boolean mixed;
  private Set<String> words = Set.of();
  private List<String> warnings = List.of();
  private Set<String> unused = Set.of();
  private Optional<String> refusal = Optional.empty();

  /**
   * Reads a log in which a single quote stands for a double quote, and é for a byte that is not
   * valid UTF-8.
   */
  private List<String> read(String layout, String... lines) throws Exception {
    return read(
        ("{'lockstep-mapping':1,'layout':{" + layout + "}}").replace('\'', '"'),
        (String.join("\n", lines) + "\n").replace('\'', '"').getBytes(StandardCharsets.ISO_8859_1));
  }

  private List<String> read(String mapping, byte[] log) throws Exception {
    SpecNames spec =
        new SpecNames(
            new TreeMap<>(Map.of("Take", List.of("w"), "Finish", List.of("w"))),
            List.of("job"),
            Optional.of(words));
    Mapping names = Mapping.parse("m", mapping);
    LineReader lines = LineReader.of("log", new ByteArrayInputStream(log), 1 << 20);
    List<String> events = new ArrayList<>();
    try (TraceSource source =
        names.apply(names.open(mixed ? lines.onlyObjects() : lines), () -> spec)) {
      source.nextRun();
      for (TraceEvent event : Logs.events(source)) {
        events.add(event.line() + " " + event.steps() + " " + event.state());
      }
      warnings = source.warnings();
      unused = source.unusedFields();
      refusal = source.whyWithoutArgument();
    }
    return events;
  }

  private void assertRefused(String place, String message, String layout, String... lines) {
    assertBadInput(() -> read(layout, lines))
        .withMessageStartingWith(place)
        .withMessageContaining(message.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "logfmt.log, jobs.json, 2, 3",
    "table.csv, jobs.json, 2, 4",
    "text.log, text.json, 1, 5",
    "prefix.log, jobs.json, 1, 2",
    "docker.log, jobs.json, 1, 2",
    "cri.log, jobs.json, 1, 2",
    "batch.log, batch.json, 1, 1",
    "otlp.log, otlp.json, 4, 5"
  })
  void every_documented_example_is_the_same_run_however_it_is_saved(
      String log, String mapping, int first, int second) throws Exception {
    String names = DocExamples.example(PAGE, mapping);
    String text = DocExamples.example(PAGE, log);

    assertThat(Schemas.read("mapping.schema.json").validate(names, InputFormat.JSON)).isEmpty();
    for (byte[] saved :
        List.of(
            text.getBytes(StandardCharsets.UTF_8),
            text.strip().getBytes(StandardCharsets.UTF_8),
            text.getBytes(StandardCharsets.UTF_16),
            ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8))) {
      for (boolean withText : new boolean[] {false, true}) {
        mixed = withText;
        assertThat(read(names, saved)).containsExactly(first + " " + TAKE, second + " " + FINISH);
      }
    }
  }

  @Test
  @Timeout(120)
  @Tag("ci")
  void damaged_examples_give_events_or_an_error_message() throws Exception {
    long seed = Long.getLong("lockstep.fuzz.seed", 7);
    Random random = new Random(seed);
    for (String log :
        "logfmt.log table.csv text.log prefix.log docker.log cri.log batch.log otlp.log"
            .split(" ", -1)) {
      String names =
          DocExamples.example(
              PAGE,
              log.matches("(text|batch|otlp).*") ? log.replace(".log", ".json") : "jobs.json");
      String example = DocExamples.example(PAGE, log);
      for (int tries = 0; tries < Integer.getInteger("lockstep.fuzz.tries", 300); tries++) {
        StringBuilder text = new StringBuilder(example);
        for (int times = random.nextInt(4); times >= 0 && !text.isEmpty(); times--) {
          int at = random.nextInt(text.length());
          String letters = "{}[]\",;:=\\\n\r \t|.*é1";
          int letter = random.nextInt(letters.length());
          text.replace(
              at,
              at + random.nextInt(1 << random.nextInt(7)),
              letters.substring(letter, letter + random.nextInt(2)));
        }
        mixed = random.nextBoolean();
        try {
          read(names, text.toString().getBytes(StandardCharsets.ISO_8859_1));
        } catch (TraceException e) {
          assertThat(e.getMessage()).startsWith("log:");
        } catch (RuntimeException e) {
          throw new AssertionError("seed " + seed + ":\n" + text, e);
        }
      }
    }
  }

  @Test
  void a_line_without_a_name_is_an_event_only_if_it_observes_something() throws Exception {
    String[] log = {TAKE_JSON, "{'msg':'alive','who':'ann'}", "{'op':null}", "{'job':1}"};

    assertThat(read(PARTS, log)).containsExactly("1 " + TAKE, "4 a step without a name {job=1}");
    assertThat(warnings).hasSize(2);
    assertThat(warnings.getFirst()).startsWith("line 2 and 1 more: left out, with no name");
    assertThat(warnings.getLast()).startsWith("line 4: no name, so any step");
    assertThat(read(PARTS + ",'unnamed':'step'", log)).hasSize(4);
    assertThat(read(PARTS + ",'unnamed':'skip'", log)).hasSize(1);
    assertThat(read(PARTS + ",'unnamed':'observe'", log))
        .containsExactly("1 " + TAKE, "4 an observation without a step {job=1}");
  }

  @Test
  void a_field_that_is_not_a_variable_of_the_spec_is_not_an_observation() throws Exception {
    assertThat(read("'name':'op','state':'now'", "{'now':{'load':3}}", "{'op':'Take'}")).hasSize(1);
  }

  @Test
  void an_ambiguous_line_without_a_name_is_rejected() throws Exception {
    assertRefused("log:2:", "lacks its name", PARTS, TAKE_JSON, "{'Op':'Finish'}");
    assertRefused(
        "log:2:", "lacks its name", "'name':'op','sent':'out'", TAKE_JSON, "{'out':'m1'}");
    String values = "'state':{'job':'job'},'clock':'t'";
    assertThat(read(values, "{'job':1}", "{}", "{'t':3,'level':'info'}")).hasSize(3);
    assertRefused("log:2:", "observes nothing", values, "{'job':1}", "{'msg':'alive'}");
  }

  @Test
  void an_argument_that_some_events_lack_causes_a_warning() throws Exception {
    read(
        "'name':'op'},'actions':{'Take':{'action':'Take','args':{'w':'who'}}",
        TAKE_JSON,
        "{'op':'Take'}");

    assertThat(warnings)
        .containsExactly(
            "line 2: \"who\", the argument w of Take, is missing, so any value is accepted");
  }

  @Test
  void two_keys_that_map_to_one_key_with_different_values_are_rejected() {
    assertRefused(
        "log:1:", "two keys", PARTS + "},'values':{'a':'b'", "{'op':'Take','job':{'a':1,'b':2}}");
  }

  @Test
  void a_field_that_does_not_affect_the_verdict_may_hold_any_value() throws Exception {
    Map<String, String> problems =
        Map.of(
            "NaN",
            "not an integer",
            "-inf",
            "not an integer",
            "0.5",
            "not an integer",
            "9".repeat(5000),
            "not an integer",
            "{'a':1,'a':2}",
            "there twice",
            "'café'",
            "not UTF-8",
            "{'é':1}",
            "not UTF-8",
            "'\\ud800'",
            "surrogate",
            "'\\x1b'",
            "escape",
            "[".repeat(5000) + "]".repeat(5000),
            "nested deeper");
    for (Map.Entry<String, String> problem : problems.entrySet()) {
      String value = problem.getKey();
      for (String prefix : List.of("", "[main] ")) {
        assertThat(read(PARTS, prefix + "{'x':" + value + "," + TAKE_JSON.substring(1)))
            .containsExactly("1 " + TAKE);
        assertRefused(
            "log:1:", problem.getValue(), PARTS, prefix + "{'op':'Take','job':" + value + "}");
      }
      assertThat(
              read(
                  "'where':{'x':null,'k':null}," + PARTS,
                  "{'k':1,'job':" + value + ",'x':" + value + "}",
                  TAKE_JSON))
          .containsExactly("2 " + TAKE);
    }
    assertThat(read("'name':'op','args':'a'", "{'op':'Take','a':{'w':'ann','ms':0.5}}"))
        .containsExactly("1 Take(\"ann\") {}");
    assertRefused("log:1:", "there twice", "'where':{'k':1}," + PARTS, "{'k':1,'k':2}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          integer | {'op':'Take','job':'7'}       | 7
          integer | {'op':'Take','job':7.0}       | 7
          integer | {'op':'Take','job':['1',2e1]} | [1,20]
          integer | op=Take job=007               | 7
          string  | {'op':'Take','job':1.50}      | '1.50'
          string  | op=Take job=                  | ''
          boolean | op=Take job=NO                | false
          json    | op=Take job=[1, 2] a=b        | [1,2]
                  | op=Take job='-7'              | -7
                  | op=Take job=True              | true
                  | op=Take job a=b               | true
                  | op=Take job='a \\'b\\' \\u0063' | 'a \\'b\\' c'
                  | op=Take job.id=1 job.by=ann   | {'by':'ann','id':1}
          """)
  void a_field_has_its_declared_type_or_the_type_that_its_text_implies(
      @Nullable String type, String line, String value) throws Exception {
    assertThat(read(PARTS + (type == null ? "" : ",'types':{'job':'" + type + "'}"), line))
        .singleElement()
        .asString()
        .endsWith("{job=" + value.replace('\'', '"') + "}");
  }

  @Test
  void a_type_is_never_guessed_where_the_guess_may_be_wrong() throws Exception {
    assertRefused("log:1:20", "not an integer", PARTS, "{'op':'Take','job':1.5}");
    assertRefused("log:1:13", "'types': {'job': 'integer'}", PARTS, "op=Take job=1.000");
    assertRefused("log:1:13", "'types': {'job': 'integer'}", PARTS, "op=Take job=007");

    assertRefused(
        "log:1:13", "of the type integer", PARTS + ",'types':{'job':'integer'}", "op=Take job=1.5");
    assertRefused("m:1:", "did you mean job", PARTS + ",'types':{'jbo':'integer'}");
    words = SpecWords.with(Set.of(), "Id == {\"2\", \"\"} Limit == 1");
    assertRefused("log:1:13", "'types': {'job': 'json'}", PARTS, "op=Take job=[1]");
    assertThat(read(PARTS, "op=Take who=ann job=1")).containsExactly("1 " + TAKE);
    assertRefused("log:1:13", "'types': {'who': 'string'}", PARTS, "op=Take who=2");
    assertRefused("log:1:13", "'types': {'job': 'string'}", PARTS, "op=Take job=");
    assertThat(read(PARTS + ",'types':{'w':'string','job':'integer'}", "op=Take who=2 job="))
        .containsExactly("1 Take(\"2\") {}");
    assertThat(
            read(
                "'where':{'v':2,'s':'2','ok':true}," + PARTS,
                "v=3",
                "v=2 s=2 ok op=Take who=ann job=1"))
        .containsExactly("2 " + TAKE);
  }

  @Test
  void logfmt_is_distinguished_from_sentences_and_from_truncated_lines() throws Exception {
    String take = "op=Take who=ann job=1";
    assertRefused("log:2:", "'format': 'logfmt'", PARTS, take, "could not do op=Finish");
    assertRefused("log:2:", "'format': 'logfmt'", PARTS, take, TAKE_JSON);
    assertRefused("log:2:5", "not closed", PARTS, take, "msg='cut op=Finish");
    assertRefused("log:1:", "there twice", PARTS, take + " op=Finish");
    assertRefused("log:1:", "'pattern'", PARTS, "ann took job 1");
    assertThat(read("'format':'logfmt'," + PARTS, "a b c d " + take)).containsExactly("1 " + TAKE);
    assertThat(read(PARTS, "\033[36mINFO\033[0m \033[2mop\033[0m=Take who=ann job=1"))
        .containsExactly("1 " + TAKE);
    mixed = true;
    assertThat(read(PARTS, "café", take + " data={'a':1}", "bye")).containsExactly("2 " + TAKE);
    assertRefused("log:2:", "looks like an event in logfmt", PARTS, TAKE_JSON, take);
    assertThat(read("'format':'json'," + PARTS, TAKE_JSON, take)).containsExactly("1 " + TAKE);
  }

  @Test
  void a_control_character_neither_ends_a_row_nor_vanishes_from_a_cell() throws Exception {
    assertThat(read(PARTS, "op,who,job", "Take,ann\r,1")).containsExactly("2 " + TAKE);
    assertThat(read(PARTS, "op,who,job", "Take,\0ann,1"))
        .hasSize(1)
        .isNotEqualTo(read(PARTS, "op,who,job", "Take,ann,1"));
  }

  @Test
  void an_error_in_a_table_names_its_cell_after_rows_of_several_lines() {
    String note = "'" + "x".repeat(10_000) + "\ny'";

    assertRefused(
        "log:5:6",
        "after its closing quote",
        PARTS,
        "op,note,who,job",
        "Take," + note + ",ann,1",
        "Finish," + note + ",  'ann'x,1");
  }

  @Test
  void tables_are_read_as_spreadsheets_save_them() throws Exception {
    assertThat(
            read(
                PARTS,
                "sep=;",
                "'op'; who ;job;",
                "Take; ann ;'1';",
                ";;;",
                "job;op;who;",
                "1;Finish;ann;"))
        .containsExactly("3 " + TAKE, "6 " + FINISH);
    assertThat(read(PARTS, "x\top\tx\twho\tjob", "é\tTake\t5' disk\tann\t1"))
        .containsExactly("2 " + TAKE);
    assertThat(read("'format':{'csv':{'columns':['op','who','job']}}," + PARTS, "Take,ann,1"))
        .containsExactly("1 " + TAKE);
    assertRefused("log:2:", "2 cells, but the table has 3", PARTS, "op,who,job", "Take,ann");
    assertRefused("log:2:", "never closed", PARTS, "op,x", "Take,'a", "and,b");
    assertRefused("log:2:6", "after its closing quote", PARTS, "op,x", "Take,'a", "Finish,'b'");
    assertRefused("log:2:", "there twice", PARTS, "op,job,job", "Take,1,2");
    assertThat(read(PARTS, "op,who,job", "\033[32mTake\033[0m,ann,1")).containsExactly("2 " + TAKE);
  }

  @Test
  void a_pattern_accounts_for_every_line() throws Exception {
    assertThat(
            read(
                BY_PATTERN,
                "Take ann 1",
                "a.BadException: Finish ann 1",
                "\tat a.B.c(B.java:1)",
                " more"))
        .containsExactly("1 " + TAKE);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("line 2 and 2 more: left out as the continuation");
    assertRefused("log:2:", "does not match", BY_PATTERN, "Take ann 1", "Finish Ann 1");
    assertRefused("log:1:", "matches this line twice", BY_PATTERN, "Take ann 1 Finish ann 1");
    assertRefused("m:1:", "not a regular expression", "'format':{'pattern':'('}," + PARTS);
    assertRefused("m:1:", "no named group", "'format':{'pattern':'a'}," + PARTS);
    assertRefused(
        "log:1:",
        "takes too long",
        "'format':{'pattern':'(?<op>(a|bc)*)$'}," + PARTS,
        "a".repeat(500_000));
  }

  @Test
  void format_stages_can_be_combined() throws Exception {
    assertThat(
            read(
                "'format':['docker',{'pattern':'^(?P<the_worker>[a-z]+):"
                    + " (?<message>.*)!','continuation':'^>'},'logfmt'],"
                    + PARTS.replace("who", "the_worker"),
                "{'log':'ann: op=Take job=1!\\n'}",
                "{'log':'> bob: op=Take job=2!\\n'}"))
        .containsExactly("1 " + TAKE);
    assertRefused("m:1:", "can be followed", "'format':['csv','json']," + PARTS);
  }

  @Test
  void the_parts_of_a_long_line_are_joined_across_the_other_stream() throws Exception {
    String inside = "'name':'log.op','args':{'w':'log.who'},'state':{'job':'log.job'}";
    String[] log = {
      "{'log':'{\\'x\\':\\'" + "a".repeat(16_378) + "','stream':'stdout'}",
      "{'log':'{\\'level\\':\\'warn\\'}\\n','stream':'stderr'}",
      "{'log':'\\',\\'op\\':\\'Take\\',\\'who\\':\\'ann\\',\\'job\\':1}\\r\\n','stream':'stdout'}"
    };
    for (String layout : List.of(PARTS, inside)) {
      assertThat(read(layout, log)).containsExactly("1 " + TAKE);
      assertRefused(
          "log:4:",
          "ends inside",
          layout,
          log[0],
          log[1],
          log[2],
          "{'log':'{\\'op\\':\\'Fin','stream':'stdout'}");
    }
    assertRefused("log: ", "did you mean message.op?", PARTS, "{'message':'op=Take who=ann'}");
  }

  @Test
  void no_record_of_a_batch_is_lost() throws Exception {
    String batch = "{'a':[{'b':[{'op':'Take'},{'op':'Finish'}]},{'b':[]},{'b':{'op':'Take'}}]}";
    assertThat(read("'name':'a.*.b.*.op'", batch))
        .containsExactly("1 Take {}", "1 Finish {}", "1 Take {}");
    assertRefused("log:1:", "write a.0.b.* instead", "'name':'a.0.b.0.op'", batch);
    assertThat(read("'name':'a.0.b.0.op','oneOfBatch':true", batch)).hasSize(1);
    assertThat(read(PARTS, "[" + TAKE_JSON + "," + TAKE_JSON + "]")).hasSize(2);
    assertThat(
            read(
                PARTS,
                "[",
                TAKE_JSON + ",",
                "  {",
                "  'op':'Finish','who':'ann',",
                "  'job':1",
                "  }",
                "]"))
        .containsExactly("2 " + TAKE, "3 " + FINISH);
    assertRefused("log:2:", "line 1 is never closed", PARTS, "[", TAKE_JSON + ",");
    assertRefused("log:1:", "ends inside", PARTS, "{'op':'Take',", TAKE_JSON);
  }

  private static String scope(String... records) {
    return "{'logRecords':[" + String.join(",", records) + "]}";
  }

  private static String logRecord(String name, int time) {
    return "{'timeUnixNano':'%d','body':{'stringValue':'%s'}}".formatted(time, name);
  }

  @Test
  void the_records_of_opentelemetry_are_merged_by_time() throws Exception {
    String batch =
        "{'resourceLogs':[{'scopeLogs':[%s,{}]},{'scopeLogs':[%s]}]}"
            .formatted(scope(logRecord("A", 1), logRecord("C", 3)), scope(logRecord("B", 2)));
    for (String name :
        List.of("body", "resourceLogs.0.scopeLogs.0.logRecords.0.body.stringValue")) {
      assertThat(read("'name':'" + name + "'", batch))
          .containsExactly("1 A {}", "1 B {}", "1 C {}");
      assertThat(warnings).isEmpty();
    }
    read("'name':'body'", batch, batch);
    assertThat(warnings).singleElement().asString().contains("is older than one before it");
    read("'name':'body'", batch.replace("'2'", "'1'"));
    assertThat(warnings).singleElement().asString().contains("have the same time");
    assertRefused("log:1:", "'scopeLogs'", "'name':'body'", "{'resourceLogs':[{'scope_logs':[]}]}");
    mixed = true;
    assertThat(read("'name':'body'", "host app: " + batch)).hasSize(3);
    assertThat(warnings).isEmpty();
  }

  @Test
  void the_values_of_opentelemetry_have_their_types() throws Exception {
    words = Set.of("STRING");
    String body =
        "{'body':{'kvlistValue':{'values':[{'key':'op','value':{'stringValue':'Take'}},"
            + "{'key':'ms','value':{'doubleValue':'NaN'}},{'key':'job','value':{'arrayValue':"
            + "{'values':[{'intValue':'1'},{'stringValue':'1'},{'boolValue':true},{'arrayValue':{}}]}}}]}}}";

    assertThat(read(PARTS, "{'resourceLogs':[{'scopeLogs':[" + scope(body) + "]}]}"))
        .containsExactly("1 Take {job=[1,\"1\",true,[]]}");
  }

  @Test
  void a_field_in_variables_is_observed_without_a_name_in_the_layout() throws Exception {
    String layout = "'name':'op','args':{'w':'who'}},'variables':{'left.n':'job','left.ms':null";

    assertThat(read(layout, "{'op':'Take','who':'ann','left':{'n':1,'ms':0.5}}", "{'left.n':2}"))
        .containsExactly("1 " + TAKE, "2 a step without a name {job=2}");
    assertThat(read(layout, "op=Take who=ann left.n=1")).containsExactly("1 " + TAKE);
    read("'name':'op','state':'now'},'variables':{'n':'job'", "{'op':'Take','n':1,'now':{}}");
    assertThat(warnings).singleElement().asString().contains("\"n\" of the log was not compared");
    assertRefused("m:1:", "belongs in 'variables'", "'name':'op','state':{'job/$who':'n'}");
  }

  @Test
  void no_logged_argument_is_dropped_silently() throws Exception {
    read("'name':'op','args':{'who':'who'}", TAKE_JSON);
    assertThat(refusal.orElseThrow())
        .contains("\"who\", which is not a parameter", "nothing for w;");

    read("'name':'op','node':'who'", TAKE_JSON);
    assertThat(warnings)
        .containsExactly("line 1: no field is mapped to the argument w, so any value is accepted");

    read(
        "'name':'op','args':{'w':'who'}},'actions':{'Take':{'action':'Take','args':{}}", TAKE_JSON);
    assertThat(unused).containsExactly("job", "who");
    assertThat(refusal).isEmpty();
  }

  @Test
  void a_null_argument_causes_a_warning() throws Exception {
    for (String layout :
        List.of(PARTS, "'name':'op'},'actions':{'Take':{'action':'Take','args':{'w':'who'}}")) {
      read(layout, "op=Take who=null");

      assertThat(warnings).singleElement().asString().endsWith("is null, so any value is accepted");
    }
  }

  @Test
  void an_event_whose_name_comes_from_a_pattern_needs_no_other_fields() throws Exception {
    String layout = "'format':[{'pattern':'^(?<op>[A-Z][a-z]+):'},'logfmt']," + PARTS;

    assertThat(read(layout, "Take: who=ann job=1", "Finish:", "Take: at last"))
        .containsExactly("1 " + TAKE, "2 Finish {}", "3 Take {}");
  }

  @Test
  void separators_and_quotes_are_not_accepted_as_part_of_a_name() throws Exception {
    assertRefused("log:1:", "read as 'Take,'", PARTS, "op=Take, who=ann, job=1");
    assertRefused("log:2:", "read as", PARTS, "op,who,job", "50%\rTake,ann,1");
    assertThat(read(PARTS, "| op | who | job |", "|:--|--|--|", "| Take | ann | 1 |"))
        .containsExactly("3 " + TAKE);
    assertRefused(
        "log:2:",
        "line 3 looks like a row",
        PARTS,
        "op,who,job,note",
        "Take,ann,1,'big",
        "Finish,ann,1,5 inch'");
  }

  @Test
  void a_damaged_event_is_not_left_out_as_text() throws Exception {
    String cri = "2026-03-04T10:00:00.120Z stdout F " + TAKE_JSON;
    String batch = "{'resourceLogs':[{'scopeLogs':[" + scope(logRecord("A", 1)) + "]}]}";
    assertRefused("log:2:", "zero bytes", PARTS, cri, "\0\0" + cri);
    mixed = true;

    assertRefused("log:2:", "zero bytes", PARTS, cri, "\0\0" + cri);
    assertRefused("log:2:", "repair or remove", PARTS, cri, "50%\r" + cri);
    assertRefused("log:2:", "ends inside", PARTS, TAKE_JSON, "{'who':'ann','job':1,'o");
    assertRefused("log:2:", "UTF-16", PARTS, TAKE_JSON, TAKE_JSON.replaceAll("(.)", "$1\0"));
    assertRefused("log:2:", "ends inside", "'name':'body'", batch, batch.substring(0, 50));
    assertRefused("log:1:", "ends inside", "'name':'message.op'", "{'message':'op=Take who=a");
    assertRefused(
        "log:1:",
        "not a complete line",
        PARTS,
        "': 'op=Take job=1\\n','stream':'stdout','time':'1'}");
    assertRefused("log:1:", "twice", BY_PATTERN.replace("+)'", "+)$'"), "Take ann 1Finish ann 1");
    String attribute = "{'attributes':[{'key': 'op', 'value':{'stringValue':'Take'}}]}";
    assertThat(read(PARTS, "host app: " + batch.replace(logRecord("A", 1), attribute)))
        .containsExactly("1 Take {}");
    read(PARTS, TAKE_JSON, "{'Op':'Finish'}");
    assertThat(warnings).singleElement().asString().contains("has the name of an event");
    assertRefused("log:2:", "never closed", PARTS, "[", TAKE_JSON + ",");
  }

  @Test
  void no_event_inside_a_line_of_text_is_missed() throws Exception {
    mixed = true;
    assertThat(read(PARTS, "got " + "{'a':1} ".repeat(20) + TAKE_JSON, "{'a':broken}"))
        .containsExactly("1 " + TAKE);
    assertRefused("log:1:", "ends inside", PARTS, "got {'op':'Ta");
    assertRefused("log:1:", "outside of any JSON object", PARTS, "fo','op':'Take'}");
    assertRefused("log:1:", "several events", PARTS, "got " + TAKE_JSON + TAKE_JSON);
  }
}
