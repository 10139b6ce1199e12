package dev.lockstep.cli.internal.tlc;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The entry of the verb {@code tlc} in the help. A command line that begins with this verb goes
 * directly to {@link TlcMain}, because TLC's options do not follow picocli's conventions.
 */
@Command(
    name = "tlc",
    header = "Check a spec with TLC's options, output and exit codes.",
    customSynopsis = "lockstep tlc [TLC'S OPTIONS] SPEC",
    description = {
      "",
      "This verb is the same program as tla2tools.jar. `lockstep tlc -help` lists its options.",
      ""
    },
    exitCodeList = {
      "0:No error was found.",
      "1:The command line is wrong.",
      "10:An assumption or a postcondition is false.",
      "11:There is a deadlock.",
      "12:An invariant is violated.",
      "13:A property is violated.",
      "14:An Assert is false.",
      "75-255:An error. docs/reference/commands/tlc.md has the list."
    },
    footer = {"  lockstep tlc -workers auto -config Small.cfg MC.tla"})
public final class TlcCommand implements Callable<Integer> {

  @Spec CommandSpec command;

  @Parameters(
      arity = "0..*",
      paramLabel = "SPEC",
      description = "The root module, and TLC's options.")
  List<String> words = List.of();

  @Override
  public Integer call() {
    return new TlcMain(
            command.commandLine().getOut(),
            System.getProperties(),
            Path.of("").toAbsolutePath(),
            List.of())
        .run(words);
  }
}
