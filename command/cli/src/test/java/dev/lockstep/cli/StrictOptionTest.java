package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.internal.option.StrictOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Checks that every verb with a verdict, including future ones, gets {@code --strict} from the
 * shared {@code StrictOption}.
 */
class StrictOptionTest {

  private static final Set<String> WITHOUT_VERDICT =
      Set.of("list", "new", "draft", "site", "explore", "warm", "raft", "worker");

  /** The verb that has the options and the exit codes of TLC instead of the shared ones. */
  private static final String TLC = "tlc";

  /**
   * The one exception. Its {@code --strict} predates the shared rule, and makes a surviving mutant
   * a violation.
   */
  private static final String MUTANTS = "mutants";

  @Test
  void every_verb_with_a_verdict_takes_strict_from_the_shared_rule() {
    Map<String, CommandLine> verbs = CommandRun.verbs().getSubcommands();

    assertThat(verbs).containsKeys("check", MUTANTS);
    assertThat(verbs.values())
        .filteredOn(verb -> !WITHOUT_VERDICT.contains(verb.getCommandName()))
        .filteredOn(verb -> !verb.getCommandName().equals(TLC))
        .<CommandLine, RuntimeException>flatExtracting(
            verb ->
                verb.getSubcommands().isEmpty() ? List.of(verb) : verb.getSubcommands().values())
        .allSatisfy(
            command -> {
              CommandSpec verb = command.getCommandSpec();
              String name = verb.name();
              assertThat(verb.optionsMap()).as("the options of %s", name).containsKey("--strict");
              assertThat(name.equals(MUTANTS) || usesRule(verb))
                  .as("%s has the mixin StrictOption", name)
                  .isTrue();
            });
  }

  private static boolean usesRule(CommandSpec command) {
    return command.userObject() instanceof StrictOption
        || command.mixins().values().stream().anyMatch(StrictOptionTest::usesRule);
  }
}
