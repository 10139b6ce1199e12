package dev.lockstep.spark;

import java.io.IOException;
import java.io.Serializable;

/**
 * The description of one task of Spark. Spark may run it any number of times, and combine the
 * partitions of different runs. So the content of each partition that a task sends must depend only
 * on this description and on the inputs, and not on their order of arrival, the time or the heap.
 */
interface Task extends Serializable {

  /** A running task. */
  interface Steps {

    /** Does a bounded part of the work, and returns whether more is left. */
    boolean advance() throws IOException;
  }

  /** Runs a task and discards its messages, so that an executor loads and compiles its code. */
  record WarmUp(Task task) implements Task {
    @Override
    public Steps start(TaskIo io) throws IOException {
      io.discardOutput();
      return task.start(io);
    }
  }

  /** Begins the work on an executor. */
  Steps start(TaskIo io) throws IOException;
}
