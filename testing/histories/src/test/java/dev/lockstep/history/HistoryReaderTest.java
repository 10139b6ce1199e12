package dev.lockstep.history;

import static dev.lockstep.history.TestHistories.rejection;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.history.internal.input.History;
import dev.lockstep.history.internal.input.HistoryException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reading of JSON and EDN logs, and the errors for malformed ones. */
class HistoryReaderTest {

  private static final String INVOKE =
      "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}";
  private static final String OK = "{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":5}";

  @Test
  void json_and_edn_logs_yield_the_same_operations() throws Exception {
    History json = TestHistories.read(INVOKE, OK);
    History array = TestHistories.read("[", INVOKE + ",", OK, "]");
    String invoke = "{:process 0, :type :invoke, :f :read, :value nil}";
    String ok = "{:process 0, :type :ok, :f :read, :value 5}";
    History edn = TestHistories.read("; a comment", invoke, "", ok);
    History vector = TestHistories.read("[" + invoke, ok + "]");

    for (History history : List.of(json, array, edn, vector)) {
      assertThat(history.operations()).hasSize(1);
      Operation read = history.operations().getFirst();
      assertThat(read.function()).isEqualTo("read");
      assertThat(read.process()).isEqualTo(new Value.Int(0));
      assertThat(read.result()).isEqualTo(new Value.Int(5));
      assertThat(read.outcome()).isEqualTo(Outcome.OK);
    }
    assertThat(array.operations().getFirst().lines()).isEqualTo("lines 2 and 3");
    assertThat(edn.operations().getFirst().lines()).isEqualTo("lines 2 and 4");
    assertThat(vector.operations().getFirst().lines()).isEqualTo("lines 1 and 2");
  }

  @Test
  void operation_without_a_response_is_pending() throws Exception {
    Operation open = TestHistories.of("0i write 1").operations().getFirst();
    Operation info = TestHistories.of("0i write 1; 0? write").operations().getFirst();

    assertThat(open.isPending()).isTrue();
    assertThat(info.isPending()).isTrue();
    assertThat(info.returned()).isEqualTo(Operation.NEVER);
  }

  @Test
  void nemesis_events_are_skipped_and_unknown_fields_get_a_warning() throws Exception {
    History history =
        TestHistories.read(
            "{:process :nemesis, :type :info, :f :start, :value nil, :time 1, :index 0}",
            "#jepsen.history.Op{:process 0, :type :invoke, :f :read, :value nil, :time 2,"
                + " :vlaue 1}");

    assertThat(history.faults().size()).isEqualTo(1);
    assertThat(history.operations()).hasSize(1);
    assertThat(TestHistories.warnings(history)).contains("these fields are ignored: :vlaue");
  }

  @Test
  void key_is_read_from_a_field_or_from_a_pair() throws Exception {
    History field =
        TestHistories.read(
            Keys.FIELD_OR_PAIR, "{:process 0, :type :invoke, :f :get, :key \"a\", :value nil}");
    History pair =
        TestHistories.read(
            Keys.FIELD_OR_PAIR, "{:process 0, :type :invoke, :f :put, :value [\"a\" 1]}");

    assertThat(field.operations().getFirst().key()).isEqualTo(new Value.Text("a"));
    assertThat(pair.operations().getFirst().key()).isEqualTo(new Value.Text("a"));
    assertThat(pair.operations().getFirst().argument()).isEqualTo(new Value.Int(1));
  }

  @ParameterizedTest
  @EnumSource(names = {"FIELD", "FIELD_OR_PAIR"})
  void response_need_not_repeat_the_key(Keys keys) throws Exception {
    History history =
        TestHistories.read(
            keys,
            "{:process 0, :type :invoke, :f :get, :key \"a\"}",
            "{:process 0, :type :ok, :f :get, :value [1 2]}");

    assertThat(history.operations().getFirst().result())
        .isEqualTo(new Value.Sequence(List.of(new Value.Int(1), new Value.Int(2))));
  }

  @Test
  void numbers_are_compared_by_numeric_value() throws Exception {
    History history =
        TestHistories.read(
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"w\",\"value\":[1, 1.0, 1e0,"
                + " 123456789012345678901234567890, 1.5]}");
    Value.Sequence values = (Value.Sequence) history.operations().getFirst().argument();

    assertThat(values.elements().subList(0, 3)).containsOnly(new Value.Int(1));
    assertThat(values.toString()).isEqualTo("[1 1 1 1.2345678901234567890123456789E+29 1.5]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0o read 1 | 1 | process 0 has a response but no open invocation",
        "0i read; 0i read | 2 | process 0 invokes an operation while its operation at line 1 has no"
            + " answer",
        "0i read; 0? read; 0i read | 3 | process 0 continues after its info at line 2, although"
            + " that operation may still take effect",
        "0i read; 0o write 1 | 2 | process 0 invoked read in line 1 but got a response for write",
        "nili read | 1 | the event has no process",
      })
  void impossible_event_sequence_is_reported_with_its_line(
      String events, int line, String problem) {
    HistoryException thrown = rejection(() -> TestHistories.of(events));

    assertThat(thrown.problem()).isEqualTo(problem);
    assertThat(thrown.line()).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "{\"process\":0,\"type\":\"begin\",\"f\":\"read\"} | there is no type 'begin'",
        "{\"process\":0,\"f\":\"read\"} | there is no type",
        "{\"process\":0,\"type\":\"invoke\"} | the event has no f",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"get\"} | the event has no key",
        "[1] | an event must be a map",
        "{:process 0 | the log ends inside a map; if it was cut off",
        "{:process 0 1} | this is not EDN: ",
        "( | the file ends within its list of events",
        "plain text | this line is not an operation",
      })
  void malformed_log_is_rejected_with_a_hint(String line, String problem) {
    HistoryException thrown = rejection(() -> TestHistories.read(Keys.FIELD_OR_PAIR, line));

    assertThat(thrown.problem()).startsWith(problem);
  }

  @Test
  void json_syntax_error_has_a_line_and_a_column() {
    HistoryException thrown = readError(INVOKE, "{\"process\":}");

    assertThat(thrown.problem()).startsWith("this is not JSON: ");
    assertThat(thrown.line()).isEqualTo(2);
    assertThat(thrown.column()).isPositive();
  }

  @Test
  void json_syntax_error_does_not_mention_parser_options() {
    HistoryException thrown = readError("{\"value\":NaN}");

    assertThat(thrown.problem()).isEqualTo("this is not JSON: Non-standard token 'NaN'");
  }

  @Test
  void error_for_a_truncated_json_log_names_the_line_to_remove() {
    for (String last :
        List.of(
            "{",
            "{\"process\":1,",
            "{\"process\":1,\"type\":\"inv",
            "{\"value\":[1,",
            "{\"value\":tru",
            "{\"value\":n")) {
      HistoryException thrown = readError(INVOKE, OK, last);

      assertThat(thrown.problem())
          .isEqualTo(
              "the line ends inside a JSON object; if the log was cut off while it was written,"
                  + " remove this line");
      assertThat(thrown.line()).isEqualTo(3);
    }
  }

  @Test
  void incomplete_literal_in_the_middle_of_a_log_is_a_syntax_error() {
    HistoryException thrown = readError("{\"value\":tru}", INVOKE);

    assertThat(thrown.problem()).startsWith("this is not JSON: ");
  }

  @Test
  void number_that_is_too_large_is_reported_with_its_line() {
    HistoryException thrown = readError(INVOKE, OK, "{\"value\":1e99999999999}");

    assertThat(thrown.problem()).isEqualTo("a number is too large to be read");
    assertThat(thrown.line()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ","})
  void an_array_that_is_never_closed_counts_as_cut_off(String end) throws Exception {
    TestHistories.assertCutOff(TestHistories.read("[" + INVOKE + ",", OK + end));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n\t\n", "; a comment", "[]", "\uFEFF"})
  void empty_log_is_rejected(String text) {
    HistoryException thrown = readError(text);

    assertThat(thrown.problem()).isEqualTo("the log is empty");
  }

  @Test
  void each_part_of_a_joined_log_may_have_a_byte_order_mark() throws Exception {
    for (String event :
        List.of(
            "{\"process\":%d,\"type\":\"invoke\",\"f\":\"read\"}\n",
            "{:process %d, :type :invoke, :f :read, :value nil}\n", "%d\t:invoke\t:read\tnil\n")) {
      String first = event.formatted(0);
      String second = event.formatted(1);

      assertThat(TestHistories.read("\uFEFF" + first + "\uFEFF" + second))
          .isEqualTo(TestHistories.read(first + second))
          .satisfies(history -> assertThat(history.operations()).hasSize(2));
    }
  }

  @Test
  void a_byte_order_mark_is_skipped() throws Exception {
    String edn = "{:process 0, :type :invoke, :f :read, :value nil}";
    for (String first : List.of(INVOKE, edn, "[" + INVOKE + "]", "[" + edn + "]")) {
      assertThat(TestHistories.read("\uFEFF" + first).operations())
          .isEqualTo(TestHistories.read(first).operations())
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "write",
        "put",
        "append",
        "cas",
        "enqueue",
        "push",
        "add",
        "remove",
        "contains",
        "txn"
      })
  void an_operation_with_an_argument_needs_a_value(String function) throws Exception {
    String invoke = "{\"process\":0,\"type\":\"invoke\",\"f\":\"" + function + "\",\"%s\":null}";
    HistoryException thrown = readError("", invoke.formatted("valeu"));

    assertThat(thrown.problem()).isEqualTo(function + " needs a value");
    assertThat(thrown.line()).isEqualTo(2);
    assertThat(TestHistories.read(invoke.formatted("value")).operations()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1]", "{\"a\": 1}", "true"})
  void a_process_is_a_number_or_a_name(String process) {
    HistoryException thrown = readError(INVOKE.replace("\"process\":0", "\"process\":" + process));

    assertThat(thrown.problem()).startsWith("process is ").endsWith(", not a number or a name");
    assertThat(thrown.line()).isEqualTo(1);
  }

  @Test
  void very_deep_nesting_is_rejected_without_a_stack_overflow() {
    for (String open : List.of("[", "{:a ")) {
      assertThat(readError("{:value " + open.repeat(200_000))).isNotNull();
    }
  }

  private static HistoryException readError(String... lines) {
    return rejection(() -> TestHistories.read(lines));
  }
}
