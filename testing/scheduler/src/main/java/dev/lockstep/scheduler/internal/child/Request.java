package dev.lockstep.scheduler.internal.child;

import dev.lockstep.scheduler.internal.run.RunOptions;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.util.ArrayList;
import java.util.List;

/**
 * A message to the child JVM, which asks for one run of a task for each set of options. It writes
 * its own fields, because the default serialisation takes longer than a short run.
 */
public final class Request implements Externalizable {
  private String taskClass;
  private byte[] input;
  private final List<RunOptions> runs;

  public Request(String taskClass, byte[] input, List<RunOptions> runs) {
    this.taskClass = taskClass;
    this.input = input;
    this.runs = runs;
  }

  /** Creates a request for {@link #readExternal}. */
  public Request() {
    this("", new byte[0], new ArrayList<>());
  }

  String taskClass() {
    return taskClass;
  }

  byte[] input() {
    return input;
  }

  List<RunOptions> runs() {
    return runs;
  }

  @Override
  public void writeExternal(ObjectOutput out) throws IOException {
    out.writeUTF(taskClass);
    out.writeInt(input.length);
    out.write(input);
    out.writeInt(runs.size());
    for (RunOptions options : runs) {
      options.writeTo(out);
    }
  }

  @Override
  public void readExternal(ObjectInput in) throws IOException {
    taskClass = in.readUTF();
    input = new byte[in.readInt()];
    in.readFully(input);
    for (int left = in.readInt(); left > 0; left--) {
      runs.add(RunOptions.readFrom(in));
    }
  }
}
