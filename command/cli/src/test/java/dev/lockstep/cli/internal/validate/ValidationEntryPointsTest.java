package dev.lockstep.cli.internal.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CommandRun;
import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.corpus.LogValidator;
import dev.lockstep.logcheck.internal.LogValidation;
import dev.lockstep.logcheck.internal.ValidationRequest;
import dev.lockstep.mapping.Mapping;
import dev.lockstep.search.SearchOptions;
import dev.lockstep.testbed.Client;
import dev.lockstep.testbed.Fault;
import dev.lockstep.testbed.Library;
import dev.lockstep.testbed.Node;
import dev.lockstep.testbed.TestBed;
import dev.lockstep.testbed.TestBedResult;
import dev.lockstep.tlc.SpecSource;
import dev.lockstep.tlc.Verdict;
import dev.lockstep.tlc.internal.output.Verdicts;
import dev.lockstep.trace.TraceReader;
import dev.lockstep.validation.RunSpecs;
import dev.lockstep.validation.Validation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the test bed, the command and the Java API give one verdict on the same log. */
@Tag("ci")
final class ValidationEntryPointsTest {

  private static final String OWNERS =
      """
      ---- MODULE Owners ----
      VARIABLE owners
      Init == owners = {}
      Claim(n) == owners' = owners \\cup {n}
      Next == \\E n \\in {"n1", "n2"} : Claim(n)
      Spec == Init /\\ [][Next]_owners
      OneOwner == \\A a, b \\in owners : a = b
      Stable == [][owners = {}]_owners
      Owned == <>(owners # {})
      ====
      """;

  /** Records a claim for each name. It swallows the failure to record the name {@code lost}. */
  private record Claims(String names) implements Library<Node> {

    @Override
    public Node start(Node node) {
      return node;
    }

    @Override
    public void stop(Node node) {}

    @Override
    public void request(Node node, Client client) throws Exception {
      client.call("ping", null, null, () -> "pong");
    }

    @Override
    public Map<String, Fault<Node>> faults() {
      return Map.of("claim", faults -> claim(faults.server("n1")));
    }

    private void claim(Node node) {
      for (String name : names.split(" ", -1)) {
        try {
          node.step("Claim", name.equals("lost") ? new Object() : name);
        } catch (IllegalArgumentException e) {
          assertThat(name).isEqualTo("lost");
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "INVARIANT OneOwner, n1 n2,      VIOLATED,     ''",
    "PROPERTY Stable,    n1 n2 lost, VIOLATED,     ''",
    "INVARIANT OneOwner, n1 lost n2, INCONCLUSIVE, INCOMPLETE_LOG",
    "PROPERTY Owned,     n1,         HOLDS,        UNOBSERVED_VARIABLES UNCHECKABLE_PROPERTIES"
  })
  void all_give_the_same_verdict_and_warnings(
      String formula, String claims, Verdict expected, String codes, @TempDir Path folder)
      throws Exception {
    Path spec = Files.writeString(folder.resolve("Owners.tla"), OWNERS);
    Path config = Files.writeString(folder.resolve("Owners.cfg"), "SPECIFICATION Spec " + formula);
    TestBedResult bed =
        TestBed.of("owners", () -> new Claims(claims))
            .messages(spec)
            .schedule("claim")
            .time(Duration.ZERO)
            .shrinkTime(Duration.ZERO)
            .output(folder)
            .run();
    Path log = bed.folder().resolve("messages.ndjson");

    try (RunSpecs specs =
        RunSpecs.of(SpecSource.ofFiles(spec, config, List.of()), new TreeMap<>())) {
      ValidationRequest.Builder request = ValidationRequest.of(specs).logs(List.of(log));
      Assessment found = LogValidation.run(request.build()).assessment();
      assertThat(Verdicts.of(found.outcome())).isEqualTo(expected);
      assertThat(
              Stream.concat(found.reason().stream(), found.warnings().stream())
                  .map(each -> each.code().name())
                  .collect(Collectors.joining(" ")))
          .isEqualTo(codes);
      assertThat(LogValidation.run(request.strict(true).build()).assessment())
          .isEqualTo(found.strict(true));

      assertThat(bed.verdict()).as("%s", bed).isEqualTo(expected);
      assertThat(warnings(bed.toString())).isEqualTo(found.warningTexts());

      for (List<String> verb : List.of(List.of("validate"), List.of("watch", "--idle-timeout=0"))) {
        CommandRun run = CommandRun.of(verb, "--spec=" + spec, log.toString());
        assertThat(run.exitCode()).isEqualTo(expected.exitCode());
        assertThat(warnings(run.out())).isEqualTo(found.warningTexts());
      }

      Validation released = released(specs, log, SearchOptions.DEFAULT.withInvariants(true));
      assertThat(released.verdict()).isEqualTo(expected);
      assertThat(released.warnings()).isEqualTo(found.warningTexts());
      assertThat(released(specs, log, SearchOptions.DEFAULT).warnings())
          .last()
          .asString()
          .contains("not checked", formula.split(" ", -1)[1]);
    }
  }

  private static Validation released(RunSpecs specs, Path log, SearchOptions options)
      throws Exception {
    return new LogValidator(specs, Mapping.NONE, options)
        .validate("log", () -> TraceReader.open(log))
        .runs()
        .getFirst()
        .validation();
  }

  private static List<String> warnings(String text) {
    return Pattern.compile("warning: (.*)")
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
