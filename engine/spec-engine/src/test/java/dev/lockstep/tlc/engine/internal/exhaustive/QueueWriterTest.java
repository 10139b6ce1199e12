package dev.lockstep.tlc.engine.internal.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tlc2.tool.TLCState;
import tlc2.util.StatePoolWriter;

/** Tests that nothing waits for ever for a writer of TLC's queue that has failed. */
@Timeout(60)
class QueueWriterTest {

  @TempDir private Path directory;

  /** A writer that fails instead of writing its file. */
  private static final class FailingWriter extends StatePoolWriter {
    final QueueWriter guard = new QueueWriter(this);
    private final boolean cancels;

    FailingWriter(boolean cancels) {
      super(0);
      this.cancels = cancels;
    }

    @Override
    public void run() {
      if (cancels) {
        guard.releaseWaitersIfFailing();
      }
    }
  }

  @Test
  void a_checkpoint_fails_if_the_writer_terminates_before_it_has_written() throws Exception {
    FailingWriter writer = new FailingWriter(/* cancels= */ false);
    writer.doWork(new TLCState[0], directory.resolve("0").toFile());

    writer.start();

    assertThatIOException().isThrownBy(writer.guard::awaitWritten);
  }

  @Test
  void a_failing_writer_releases_the_workers_and_prevents_checkpoints() throws Exception {
    FailingWriter writer = new FailingWriter(/* cancels= */ true);
    Path incomplete = Files.createFile(directory.resolve("0"));
    writer.doWork(new TLCState[0], incomplete.toFile());

    writer.start();
    writer.ensureWritten();

    assertThat(incomplete).doesNotExist();
    assertThatIOException().isThrownBy(writer.guard::awaitWritten);
  }

  @Test
  void a_cancellation_by_another_thread_is_no_failure_of_the_writer() throws Exception {
    QueueWriter guard = new QueueWriter(new StatePoolWriter(0));

    guard.releaseWaitersIfFailing();

    guard.awaitWritten();
  }
}
