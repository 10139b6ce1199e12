package dev.lockstep.cli.internal.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the verdicts on logs in third-party formats, in cases where the spec determines how a line
 * or a value must be read.
 */
class ForeignLogsTest {

  @TempDir Path directory;

  private CommandRun validate(String layout, String log, String... more) throws IOException {
    Path spec =
        Files.writeString(
            directory.resolve("Seat.tla"),
            """
            ---- MODULE Seat ----
            EXTENDS Naturals
            VARIABLES guest, sold
            Init == guest = "none" /\\ sold = 0
            Book(g) == guest = "none" /\\ guest' = g /\\ sold' = sold + 1
            Leave == guest' = "none" /\\ UNCHANGED sold
            Next == Leave \\/ \\E g \\in {"ann", "bob", "7"} : Book(g)
            ====
            """);
    Files.writeString(directory.resolve("Seat.cfg"), "INIT Init NEXT Next");
    Path mapping =
        Files.writeString(
            directory.resolve("seat.json"),
            """
            {"lockstep-mapping":1,"layout":{%s"name":"op","args":{"g":"by"},"state":{"sold":"n"}}}
            """
                .formatted(layout));
    Path file = Files.writeString(directory.resolve("seat.log"), log);
    Stream<String> usual =
        Stream.of(
            "validate",
            "--spec",
            spec.toString(),
            "--mapping",
            mapping.toString(),
            file.toString());
    return CommandRun.of(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void a_heartbeat_does_not_stand_in_for_a_missing_step() throws Exception {
    CommandRun run = validate("", "op=Book by=ann n=1\nmsg=alive\nop=Book by=bob n=2\n");

    run.assertViolated().contains("Event 2 (line 3) is impossible", "line 2: left out");
  }

  @Test
  void a_quoted_number_gets_a_hint_at_the_type_that_makes_the_log_hold() throws Exception {
    String log = "{\"op\":\"Book\",\"by\":\"ann\",\"n\":\"1\"}\n";

    validate("", log)
        .assertBadInput()
        .contains("Only the representation differs", "\"types\": {\"FIELD\": \"integer\"}");
    assertThat(validate("\"types\":{\"n\":\"integer\"},", log).exitCode()).isZero();
  }

  @Test
  void an_unended_line_in_one_log_does_not_excuse_bad_input_in_another() throws Exception {
    Path other = Files.writeString(directory.resolve("other.log"), "at=2 op=Leave n=1");

    validate("\"clock\":\"at\",", "at=1 op=Book by=ann n=many\n", other.toString(), "--merge")
        .assertBadInput()
        .contains("seat.log:1", "this may be a fault");
  }

  @Test
  void digits_that_the_spec_has_as_a_string_need_a_type() throws Exception {
    String log = "op,by,n\nBook,7,1\n";

    assertThat(validate("", log).err()).contains("seat.log:2:6", "\"types\": {\"by\": \"string\"}");
    assertThat(validate("\"types\":{\"by\":\"string\"},", log).exitCode()).isZero();
  }
}
