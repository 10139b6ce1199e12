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
      "This verb is the same program as tla2tools.jar. `lockstep tlc -help` lists its options. Its"
          + " exit codes are TLC's, not those below. See docs/reference/commands/tlc.md.",
      ""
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
