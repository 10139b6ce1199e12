package dev.lockstep.scheduler.internal.run;

import java.io.IOException;
import java.io.Serializable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a task ask the JVM that has started it, for work that is too slow under the scheduler, such
 * as evaluating a spec. A run is repeatable only if equal questions get equal answers.
 */
public final class ParentJvm {

  /** Sends a question, and waits for its answer. */
  @FunctionalInterface
  public interface Channel {
    byte[] exchange(byte[] question) throws IOException;
  }

  private static volatile @Nullable Channel channel;

  private ParentJvm() {}

  /** Sets the channel of this child JVM. */
  public static void connect(Channel toParent) {
    channel = toParent;
  }

  /**
   * Returns the parent's answer, whose classes come from {@code loader}. The caller must be outside
   * the simulation.
   */
  public static Serializable ask(Serializable question, ClassLoader loader) throws IOException {
    byte[] answer = Objects.requireNonNull(channel).exchange(Serialization.write(question));
    return Serialization.read(answer, loader);
  }
}
