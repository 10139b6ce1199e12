package dev.lockstep.spark;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.apache.spark.executor.TaskMetrics;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerApplicationEnd;
import org.apache.spark.scheduler.SparkListenerJobEnd;
import org.apache.spark.scheduler.SparkListenerTaskEnd;

/**
 * Writes a line for each task that has succeeded, from which a benchmark computes the work and the
 * skew. A line has the stage, the times of the launch and the end in milliseconds, the task's
 * processor time in nanoseconds, the bytes that it has fetched and written, the processor time of
 * the driver so far, and the milliseconds of garbage collection during the task. Spark calls a
 * listener from one thread.
 */
final class TaskLog extends SparkListener {

  private final PrintWriter out;
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  TaskLog(Path file) throws IOException {
    this.out = new PrintWriter(Files.newBufferedWriter(file));
  }

  @Override
  public void onTaskEnd(SparkListenerTaskEnd end) {
    if (end.taskInfo().successful()) {
      TaskMetrics metrics = end.taskMetrics();
      long[] columns = {
        end.stageId(),
        end.taskInfo().launchTime(),
        end.taskInfo().finishTime(),
        metrics.executorCpuTime() + metrics.executorDeserializeCpuTime(),
        metrics.shuffleReadMetrics().totalBytesRead() + metrics.inputMetrics().bytesRead(),
        metrics.shuffleWriteMetrics().bytesWritten(),
        system.getProcessCpuTime(),
        metrics.jvmGCTime()
      };
      out.println(String.join(" ", LongStream.of(columns).mapToObj(Long::toString).toList()));
    }
  }

  @Override
  public void onJobEnd(SparkListenerJobEnd end) {
    out.flush();
  }

  @Override
  public void onApplicationEnd(SparkListenerApplicationEnd end) {
    out.close();
  }
}
