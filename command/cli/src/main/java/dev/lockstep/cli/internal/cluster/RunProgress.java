package dev.lockstep.cli.internal.cluster;

import dev.lockstep.cli.internal.output.CommandOutput;
import dev.lockstep.cli.internal.output.ProgressLine;
import dev.lockstep.cluster.internal.network.Packet;
import dev.lockstep.cluster.internal.network.RunListener;
import dev.lockstep.common.internal.text.TextFormats;
import java.nio.charset.StandardCharsets;

/**
 * Shows the progress of a cluster run, and prints its messages and the nodes' standard error if the
 * options ask for that.
 */
record RunProgress(RunOptions options, CommandOutput output, ProgressLine progress)
    implements RunListener {

  @Override
  public void sent(Packet packet) {
    if (options.logSend) {
      print("send ", packet);
    }
  }

  @Override
  public void delivered(Packet packet) {
    if (options.logReceive) {
      print("recv ", packet);
    }
  }

  @Override
  public void logged(String node, String line) {
    if (options.logStderr) {
      output.progressNote(node + ": " + line);
    }
  }

  @Override
  public void progressed(long millis, int messages) {
    progress.show(
        (millis < options.load().seconds() * 1000 ? "running: " : "recovering: ")
            + TextFormats.count(messages, "message"));
  }

  private void print(String prefix, Packet packet) {
    output.progressNote(prefix + new String(packet.bytes(), StandardCharsets.UTF_8).strip());
  }
}
