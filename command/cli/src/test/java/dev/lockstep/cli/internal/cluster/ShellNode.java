package dev.lockstep.cli.internal.cluster;

import dev.lockstep.cli.CommandRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Shell scripts that act as nodes of the echo workload, and methods to run a cluster of them. */
public final class ShellNode {

  /**
   * A script that defines {@code reply}, which responds to the request in {@code $line}, and then
   * responds to the init request.
   */
  public static final String INIT =
      """
      reply() {
        printf '%s\\n' "$line" |
          sed 's/"dest"/"to"/; s/"src"/"dest"/; s/"to"/"src"/; s/"type":"[a-z]*/&_ok/; s/msg_id/in_reply_to/'
      }
      read -r line; reply
      """;

  public static final String SERVE = "\nwhile read -r line; do reply; done";

  private ShellNode() {}

  /**
   * Returns the command-line arguments for a short run of one node. The first request is always
   * sent, even on a slow machine.
   */
  static List<String> arguments(Path out, String script, String... options) {
    List<String> words = new ArrayList<>(List.of("cluster", "--out=" + out));
    words.addAll(List.of(options));
    for (String defaultOption :
        List.of(
            "--workload=echo",
            "--nodes=1",
            "--seed=1",
            "--nemesis=none",
            "--time-limit=0.05",
            "--timeout=120",
            "--init-timeout=120")) {
      if (words.stream()
          .noneMatch(word -> word.startsWith(defaultOption.replaceFirst("=.*", "=")))) {
        words.add(defaultOption);
      }
    }
    words.addAll(List.of("--", "sh", "-c", script));
    return words;
  }

  public static CommandRun run(Path out, String script, String... options) {
    return CommandRun.of(arguments(out, script, options));
  }
}
