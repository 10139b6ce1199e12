package dev.lockstep.mapping.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import dev.lockstep.causality.Order;
import dev.lockstep.corpus.internal.LogResult;
import dev.lockstep.corpus.internal.RunValidator;
import dev.lockstep.fixtures.TestData;
import dev.lockstep.search.internal.SearchOptions;
import dev.lockstep.testing.Logs;
import dev.lockstep.testing.TestSpec;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.trace.internal.InriaReader;
import dev.lockstep.trace.internal.LineReader;
import dev.lockstep.trace.internal.Schemas;
import dev.lockstep.trace.internal.TraceException;
import dev.lockstep.trace.internal.TraceReader;
import dev.lockstep.trace.internal.TraceSource;
import dev.lockstep.validation.internal.reason.RunSpecs;
import dev.lockstep.validation.internal.run.ValidatedRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the verdicts on logs that are damaged, ambiguous or incomplete. In the logs, a single quote
 * stands for a double quote, and a tilde for a line end.
 */
class DamagedLogsTest {

  private static final String SPEC =
      """
      ---- MODULE Shop ----
      EXTENDS Integers
      VARIABLES left, clerk
      Init == left = 12 /\\ clerk = "nobody"
      Open(w) == clerk = "nobody" /\\ clerk' = w /\\ UNCHANGED left
      Close(w) == clerk = w /\\ clerk' = "nobody" /\\ UNCHANGED left
      Sell(w, n) == clerk = w /\\ left' = left - n /\\ UNCHANGED clerk
      Next == \\E w \\in {"al", "alma", "bo"} : Open(w) \\/ Close(w) \\/ \\E n \\in 1..12 : Sell(w, n)
      InStock == left >= 0
      ====
      """;
  private static final String LAYOUT =
      "'name':'op','args':{'w':'who','n':'n'},'state':{'left':'left'}";
  private static final String HEADER = "{'lockstep-trace':1,'spec':'Shop','constants':{}}~";

  @TempDir static Path directory;

  @AutoClose
  private static final RunSpecs SPECS =
      TestSpec.runSpecs(SPEC, "INIT Init NEXT Next INVARIANT InStock");

  private static Mapping mapping(String layout) throws TraceException {
    return Logs.mapping("'layout':{" + layout + "}");
  }

  private static byte[] bytes(String log) {
    return log.replace('\'', '"').replace('~', '\n').getBytes(StandardCharsets.UTF_8);
  }

  private static RunValidator.Log log(Mapping mapping, byte[] content, boolean mixed)
      throws IOException {
    Path file = Files.write(Files.createTempFile(directory, "run", ".log"), content);
    return () ->
        open(
            mapping,
            mixed ? LineReader.open(file, 1 << 20).onlyObjects() : LineReader.open(file, 1 << 20));
  }

  private static TraceSource open(Mapping mapping, LineReader lines) throws TraceException {
    return mapping.hasLayout() ? mapping.open(lines) : TraceReader.of(lines);
  }

  private static LogResult report(Mapping mapping, byte[] content, boolean mixed) throws Exception {
    return new RunValidator(SPECS, mapping, SearchOptions.DEFAULT.withHidden(mapping.hidden()))
        .validate("log", log(mapping, content, mixed));
  }

  private static ValidatedRun validate(String layout, String log) throws Exception {
    return only(report(log.startsWith(HEADER) ? Mapping.NONE : mapping(layout), bytes(log), false));
  }

  private static ValidatedRun only(LogResult report) {
    assertThat(report.error()).isEmpty();
    assertThat(report.runs()).hasSize(1);
    return report.runs().getFirst();
  }

  private static void assertResult(ValidatedRun found, Verdict verdict, int line) {
    assertThat(found.verdict()).as("%s", found).isEqualTo(verdict);
    if (verdict == Verdict.INCONCLUSIVE) {
      assertThat(found.whyInconclusive().orElseThrow()).containsPattern("line " + line + "\\b");
    } else if (verdict == Verdict.VIOLATED) {
      assertThat(found.stopped().orElseThrow().event().line()).isEqualTo(line);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          op=Open who=bo~op=Sell who=bo n=1 left=11         | HOLDS        | 0
          op=Open who=bo~op=Sell who=bo n=1 left=1          | INCONCLUSIVE | 2
          op=Open who=bo~op=Sell who=bo n=1 left=1~         | VIOLATED     | 2
          op=Open who=bo~op=Sell who=bo n=1 left=1 ms=3     | VIOLATED     | 2
          op=Open who=bo~op=Sell who=bo n=1 left='1'        | VIOLATED     | 2
          op=Open who=bo~op=Sell who=bo n=1 left=5          | VIOLATED     | 2
          op=Open who=bo~op=Sell who=al n=1 left=1          | VIOLATED     | 2
          op=Open who=bo~op=Sell who=bo left=0 n=1          | INCONCLUSIVE | 2
          op=Open who=bo~op=Open who=al~op=Sell who=bo n=   | VIOLATED     | 2
          op=Open who=bo~op=Sell who=bo n=1 left=           | INCONCLUSIVE | 2
          op=Open who=bo~op=Sell who=bo n=1 le              | INCONCLUSIVE | 2
          op=Open who=bo~op=Sell who=bo                     | INCONCLUSIVE | 2
          op=Open who=bo~op=Se                              | INCONCLUSIVE | 2
          op=Open who=bo~op=Close who='b                    | INCONCLUSIVE | 2
          op=Open who=alma~op=Close who=al                  | INCONCLUSIVE | 2
          op=Open who=alma~op=Close who=bo                  | VIOLATED     | 2
          op=Open who=bo~op=Open who=al                     | VIOLATED     | 2
          op,who,n,left~Open,bo,,~Sell,bo,1,11              | HOLDS        | 0
          op,who,n,left~Open,bo,,~Sell,bo,1,1               | INCONCLUSIVE | 3
          op,who,n,left~Open,bo,,~Sell,bo                   | INCONCLUSIVE | 3
          who,op~bo,Open~al,Open                            | VIOLATED     | 3
          op,who,note~Open,bo,'5~Open,al,7'~Close,bo,~      | INCONCLUSIVE | 2
          op,who,note~Open,bo,'5~Close,bo,~                 | INCONCLUSIVE | 2
          op,who,note~Close,bo,~Open,bo,'5~Open,al,7'~      | VIOLATED     | 2
          op,who,note~Open,bo,'to~Oslo, Norway, today'~     | HOLDS        | 0
          note,op,who~'two~lines',Open,bo~                  | HOLDS        | 0
          op=Open who=bo~left=-1                            | INCONCLUSIVE | 2
          {'op':'Open','who':'bo'}~{~ 'op':'Close',~        | INCONCLUSIVE | 2
          op=Open who=bo~who=bo op                          | INCONCLUSIVE | 2
          {'op':'Open','who':'bo'}~{'op':'Open','who':'al'} | VIOLATED     | 2
          {'op':'Open','who':'bo'}~{'op':'Open','wh         | INCONCLUSIVE | 2
          {'op':'Close','who':'bo'}~{'op':'Open','wh        | VIOLATED     | 1
          [~{'op':'Open','who':'bo'},~                      | INCONCLUSIVE | 2
          """)
  void a_verdict_does_not_rest_on_a_truncated_line_or_on_stray_quotes(
      String log, Verdict verdict, int line) throws Exception {
    assertResult(validate(LAYOUT, log), verdict, line);
  }

  @Test
  void truncation_may_have_removed_the_text_that_deselects_a_line() throws Exception {
    String patterns =
        "'name':'op','format':{'pattern':['^Open"
            + " (?<op>failed)$','^.*(?<op>Sell)','^(?<op>[A-Za-z]+)']}";
    for (String where :
        List.of(",'where':{'dry':null}", ",'where':{'dry':false},'defaults':{'dry':false}")) {
      assertResult(
          validate(LAYOUT + where, "op=Open who=bo~op=Open who=bo"), Verdict.INCONCLUSIVE, 2);
      assertResult(
          validate(LAYOUT + where, "op=Open who=bo~op=Open dry=false who=bo"),
          where.contains("null") ? Verdict.HOLDS : Verdict.VIOLATED,
          2);
    }
    assertResult(validate(patterns, "Open~Open fail"), Verdict.INCONCLUSIVE, 2);
    assertResult(validate(patterns, "Open~Open again"), Verdict.VIOLATED, 2);
  }

  @Test
  void a_stream_gets_the_same_verdict_as_a_file() throws Exception {
    Mapping mapping = mapping(LAYOUT);
    for (String seller : List.of("bo", "alma")) {
      byte[] log = bytes("op=Open who=bo~op=Sell who=" + seller + " n=1 left=1");
      LogResult report =
          new RunValidator(SPECS, mapping, SearchOptions.DEFAULT.withHidden(mapping.hidden()))
              .validate(
                  "log",
                  () ->
                      mapping.open(LineReader.of("pipe", new ByteArrayInputStream(log), 1 << 20)));

      assertResult(only(report), seller.equals("bo") ? Verdict.INCONCLUSIVE : Verdict.VIOLATED, 2);
    }
  }

  @Test
  void stray_quotes_may_merge_an_event_with_a_row_that_is_not_a_step() throws Exception {
    Mapping ignoring = Logs.mapping("'layout':{" + LAYOUT + "},'actions':{'stats':null}");
    String runs = LAYOUT + ",'runs':{'where':{'op':'boot'}}";

    assertResult(
        only(report(ignoring, bytes("op,note,who~Open,'5,al~stats,7',bo~Close,,al~"), false)),
        Verdict.INCONCLUSIVE,
        2);
    assertResult(
        validate(runs, "op,who,note~boot,,~Open,al,'5~boot,,7'~Open,bo,~"),
        Verdict.INCONCLUSIVE,
        3);
    assertThat(validate(LAYOUT, "op,who,note~Open,al,'5~Steal,bo,7'~").assessment().warningTexts())
        .anyMatch(warning -> warning.startsWith("line 3: looks like a row"));
  }

  @Test
  void a_second_response_is_not_a_violation_if_its_id_may_have_been_reused() throws Exception {
    Mapping mapping =
        Mapping.parse(
            "mapping",
            """
            {"lockstep-mapping": 1, "layout": {"name": "op"},
             "joins": {"ok": {"request": "ask", "key": {"id": "id"}, "fields": {"who": "who", "day": "day"}}},
             "actions": {"ask": null, "ok": {"action": "Open", "args": {"w": "request.who"}}}}
            """);
    String first = "op=ask id=1 who=bo day=1~op=ok id=1 day=1~";
    String reused = "op=ask id=2 who=bo day=1~op=ask id=2 who=al day=1~";

    assertResult(
        only(report(mapping, bytes(first + "op=ok id=1 day=1~"), false)), Verdict.VIOLATED, 3);
    assertResult(
        only(report(mapping, bytes(first + "op=ok id=1 day=2~"), false)), Verdict.INCONCLUSIVE, 3);
    assertResult(
        only(report(mapping, bytes(first + reused + "op=ok id=1 day=1~"), false)),
        Verdict.INCONCLUSIVE,
        5);
  }

  @Test
  void a_default_has_the_type_of_its_field() throws Exception {
    String layout = LAYOUT + ",'types':{'left':'integer'},'defaults':{'left':'0'}";

    assertResult(validate(layout, "op=Open who=bo left=12~op=Sell who=bo n=12~"), Verdict.HOLDS, 0);
  }

  @Test
  @Tag("ci")
  void a_correct_log_is_not_violated_wherever_it_is_cut() throws Exception {
    String pattern =
        "'format':{'pattern':'^(?<op>[A-Za-z]+) (?<who>[a-z]+)(?: (?<n>[0-9]+)"
            + " (?<left>[-0-9]+))?$'},";
    String cri = "2026-03-04T10:00:00Z stdout ";
    for (List<String> sample :
        List.of(
            List.of(
                LAYOUT,
                "op=Open who=alma~",
                "op=Sell who=alma n=12 left=0~op=Sell left=-11 who=alma n=11~"),
            List.of(LAYOUT, "op;n;left;who~Open;;;alma~", "Sell;2;10;alma~"),
            List.of(pattern + LAYOUT, "Open alma~", "Sell alma 2 10~"),
            List.of(
                LAYOUT,
                cri + "F op=Open who=alma~",
                cri + "P op=Sell who=al~" + cri + "F ma n=2 left=10~"),
            List.of(
                LAYOUT,
                HEADER,
                "{'action':'Open','args':['alma']}~" + "{'action':'Close','args':['alma']}~"))) {
      String rest = sample.get(2);
      for (int length = 1; length <= rest.length(); length++) {
        String log = sample.get(1) + rest.substring(0, length);
        assertThat(validate(sample.get(0), log).verdict()).as(log).isNotEqualTo(Verdict.VIOLATED);
      }
      assertResult(validate(sample.get(0), sample.get(1) + rest), Verdict.HOLDS, 0);
    }
  }

  @Test
  void an_invariant_that_breaks_before_a_cut_is_the_reason_for_the_violation() throws Exception {
    Mapping mapping = mapping(LAYOUT);
    String log =
        "op=Open who=bo~op=Sell who=bo n=12~op=Sell who=bo n=10~op=Sell who=bo n=1 left=-1";

    LogResult report =
        new RunValidator(
                SPECS,
                mapping,
                SearchOptions.DEFAULT.withInvariants(true).withHidden(mapping.hidden()))
            .validate("log", log(mapping, bytes(log), false));

    assertResult(only(report), Verdict.VIOLATED, 3);
  }

  @Test
  void truncation_may_have_removed_a_field_that_has_a_default() throws Exception {
    String layout = LAYOUT + ",'defaults':{'left':0}";
    String log = "op=Open who=bo left=12~op=Sell n=1 who=bo";

    assertResult(validate(layout, log), Verdict.INCONCLUSIVE, 2);
    assertResult(validate(layout, log + "~"), Verdict.VIOLATED, 2);
  }

  @Test
  void a_truncated_compressed_log_is_judged_up_to_its_end() throws Exception {
    for (String second : List.of("Close", "Open")) {
      byte[] packed = TestData.gzip(bytes("op=Open who=bo~op=" + second + " who=bo~"));
      byte[] cut = Arrays.copyOf(packed, packed.length - 4);

      assertResult(
          only(report(mapping(LAYOUT), cut, false)),
          second.equals("Open") ? Verdict.VIOLATED : Verdict.INCONCLUSIVE,
          second.equals("Open") ? 2 : 3);
    }
  }

  @Test
  void text_that_may_hide_events_makes_a_mixed_log_inconclusive() throws Exception {
    String open = "{'op':'Open','who':'bo'}~";
    for (String hiding : List.of("\0\0\0", "op=Close who=bo~")) {
      assertResult(
          only(report(mapping(LAYOUT), bytes(open + hiding + open), true)),
          Verdict.INCONCLUSIVE,
          2);
    }
    assertResult(
        only(report(mapping(LAYOUT), bytes(open + "op=flush ms=3~bye"), true)), Verdict.HOLDS, 0);
  }

  /** Checks a mixed log, in both formats, in which the shop opens twice around some text. */
  private static void assertBetweenOpenings(String text, Verdict verdict) throws Exception {
    int line = verdict == Verdict.VIOLATED ? 3 + (int) text.lines().count() : 3;
    String own = "{'action':'Open','args':['bo']}~";
    String other = "{'op':'Open','who':'bo'}~";
    assertResult(only(report(Mapping.NONE, bytes(HEADER + own + text + own), true)), verdict, line);
    assertResult(
        only(report(mapping(LAYOUT), bytes("banner~" + other + text + other), true)),
        verdict,
        line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\0\0\0",
        "\0\0\0\n",
        "INFO flushi\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0",
        "tion':'Close','state':{'left':12}}\n",
        "':'Close','who':'bo'}\n",
        ", 'state': {'left': 12}}\r\n",
        "{'left':12}}\n",
        "ue,'args':['a\\'}']}\n",
        "o']}\n",
        "2}}\n"
      })
  void the_remains_of_lost_events_are_not_skipped_as_text(String remains) throws Exception {
    assertBetweenOpenings(remains, Verdict.INCONCLUSIVE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "read the key a\0b\n",
        "WARN unexpected text near 'size':1}\n",
        "expected '}' but found }\n",
        "settings {'size':1,\n 'depth':{'max':2}}\n",
        "settings {\n  'sizes': [\n    1\n  ]}\n",
        "class A {\n  int size = 1;\n}\n",
        "reply 'ok': {'size':1}\n"
      })
  void text_that_resembles_the_remains_of_an_event_is_skipped(String text) throws Exception {
    assertBetweenOpenings(text, Verdict.VIOLATED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WARN the body ended with ...timed out','code':504}\n",
        "ERROR query failed: {'sql':'SELECT *\nFROM t','rows':0}\n",
        "DEBUG settings { 'port': 80\n, 'hosts': 2}\n",
        "INFO weights = {1 2 3\n 4}\n"
      })
  void text_that_may_be_the_end_of_an_event_casts_doubt_only_on_a_violation(String text)
      throws Exception {
    String own = "{'action':'Open','args':['bo']}~";
    String other = "{'op':'Open','who':'bo'}~";

    for (LogResult report :
        List.of(
            report(Mapping.NONE, bytes(HEADER + text + own + HEADER + own + own), true),
            report(mapping(LAYOUT), bytes("banner~" + text + other), true))) {
      assertThat(report.runs().getFirst().verdict()).isEqualTo(Verdict.HOLDS);
      assertThat(report.runs().getFirst().assessment().warningTexts())
          .anyMatch(warning -> warning.contains("may be the end of an event"));
      assertThat(report.runs().stream().skip(1)).allMatch(run -> run.verdict() == Verdict.VIOLATED);
    }
    assertThat(
            List.of(
                report(Mapping.NONE, bytes(HEADER + own + text + own), true),
                report(mapping(LAYOUT), bytes(other + text + other), true)))
        .allMatch(log -> log.runs().getFirst().verdict() == Verdict.INCONCLUSIVE);
  }

  @Test
  void zero_bytes_affect_only_the_rest_of_their_own_run() throws Exception {
    String open = "{'action':'Open','args':['bo']}~";
    String lostBegin = "\0\0~{'end':'1'}~";
    String crash = "\0\0\0";
    String log =
        String.join(
            HEADER,
            "2}}~",
            open + crash,
            open + open + crash,
            open + lostBegin,
            open,
            open + crash);

    LogResult report = report(Mapping.NONE, bytes(log), true);

    assertThat(report.error()).isEmpty();
    assertThat(report.runs())
        .extracting(run -> run.verdict())
        .containsExactly(
            Verdict.INCONCLUSIVE,
            Verdict.VIOLATED,
            Verdict.INCONCLUSIVE,
            Verdict.HOLDS,
            Verdict.INCONCLUSIVE);
  }

  @Test
  void a_run_without_a_header_may_have_lost_its_first_event() throws Exception {
    String log = "ent\":\"Open\"}\n{\"event\":\"Close\"}\n";

    try (InriaReader reader = InriaReader.of(Logs.lines(log).onlyObjects())) {
      assertThat(reader.nextRun()).isPresent();
      assertThatThrownBy(reader::nextEvent)
          .isInstanceOfSatisfying(
              TraceException.class, e -> assertThat(e.isInconclusive()).isTrue());
      assertThat(reader.nextRun()).isEmpty();
    }
  }

  @Test
  void records_in_an_uncertain_order_make_a_violation_inconclusive() throws Exception {
    String record = "{'logRecords':[{'timeUnixNano':'%d','body':{'stringValue':'%s'}}]}";
    String batch = "{'resourceLogs':[{'scopeLogs':[" + record + "," + record + "]}]}~";

    assertResult(
        validate("'name':'body'", batch.formatted(5, "Close", 5, "Open")), Verdict.INCONCLUSIVE, 1);
    assertResult(
        validate("'name':'body'", batch.formatted(4, "Close", 5, "Open")), Verdict.VIOLATED, 1);
  }

  @ParameterizedTest
  @CsvSource({"bo, INCONCLUSIVE", "al, VIOLATED"})
  void merged_logs_are_violated_only_if_truncation_cannot_explain_it(String seller, Verdict verdict)
      throws Exception {
    Mapping mapping = mapping(LAYOUT);
    SequencedMap<String, RunValidator.Log> logs = new LinkedHashMap<>();
    logs.put("one", log(mapping, bytes("op=Open who=bo~"), false));
    logs.put("two", log(mapping, bytes("op=Sell who=" + seller + " n=1 left=1"), false));

    LogResult report =
        new RunValidator(SPECS, mapping, SearchOptions.DEFAULT.withHidden(mapping.hidden()))
            .validateMerged(logs, Order.LOGS, false, run -> true);

    assertResult(only(report), verdict, 1);
  }

  @Test
  void omissions_are_counted_with_their_first_line() throws Exception {
    ValidatedRun layout =
        validate(LAYOUT, "op=Open who=bo~op=Sell who=bo n=1 left=11~op=Close by=al~");
    ValidatedRun object =
        validate(
            "'name':'op','state':'now'",
            "{'op':'Open','now':{'left':12}}~{'op':'Close','now':{}}~");
    ValidatedRun own =
        validate("", HEADER + "{'action':'Open'}~{'action':'Sell','args':['bo',null]}~{}~");

    assertResult(layout, Verdict.HOLDS, 0);
    assertThat(layout.assessment().warningTexts())
        .anyMatch(warning -> warning.contains("compares: left in 2 events (first at line 1)"))
        .anyMatch(warning -> warning.startsWith("line 3: \"who\", the argument w, is missing"))
        .noneMatch(warning -> warning.contains("there: left") || warning.contains("w of Sell"));
    assertThat(object.assessment().warningTexts())
        .anyMatch(warning -> warning.contains("compares: now.left in 1 event (line 2)"));
    assertThat(own.assessment().warningTexts())
        .anyMatch(warning -> warning.contains("n of Sell in 1 event (line 3)"))
        .anyMatch(warning -> warning.contains("any step that fits was accepted: 1 event (line 4)"));
  }

  @Test
  void a_default_stands_for_an_absent_field_of_an_event() throws Exception {
    String layout =
        "'name':'op','args':{'w':'by.name','n':'n'},'state':'now','defaults':{'now.left':0,'now.clerk':'bo','w':'bo'}";
    String opened = "{'op':'Open','now':{'left':12}}~{'msg':'alive'}~";
    String file = ("{'lockstep-mapping':1,'layout':{" + layout + "}}").replace('\'', '"');

    assertThat(Schemas.read("mapping.schema.json").validate(file, InputFormat.JSON)).isEmpty();
    assertResult(validate(layout, opened + "{'op':'Sell','n':1}~"), Verdict.VIOLATED, 3);
    ValidatedRun soldOut = validate(layout, opened + "{'op':'Sell','n':12}~");
    assertResult(soldOut, Verdict.HOLDS, 0);
    assertThat(soldOut.matched()).isEqualTo(2);
    assertThat(soldOut.assessment().warningTexts())
        .noneMatch(warning -> warning.contains("events lack") || warning.contains("events omit"));
  }

  @ParameterizedTest
  @CsvSource({
    "2.0, true",
    "2e0, true",
    "0.2E1, true",
    "20e-1, true",
    "2.5, false",
    "2.0000000000000000001, false",
    "2e99, false"
  })
  void a_number_is_an_integer_only_if_it_is_exactly_one(String two, boolean isInteger)
      throws Exception {
    for (String log :
        List.of(
            "op=Open who=bo~op=Sell who=bo n=%s left=10.0~",
            "op,who,n,left~Open,bo,,~Sell,bo,%s,1.0E1~",
            "{'op':'Open','who':'bo'}~{'op':'Sell','who':'bo','n':%s,'left':10.0}~",
            HEADER
                + "{'action':'Open','args':['bo']}~{'action':'Sell','args':['bo',%s],'clock':1.0,'state':{'left':10.0}}~")) {
      LogResult report =
          report(
              log.startsWith(HEADER) ? Mapping.NONE : mapping(LAYOUT),
              bytes(log.formatted(two)),
              false);

      assertThat(report.verdict().stream())
          .as(log)
          .isEqualTo(isInteger ? List.of(Verdict.HOLDS) : List.of());
    }
  }
}
