package dev.lockstep.scheduler.internal.child;

import dev.lockstep.scheduler.internal.run.RunResult;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.util.ArrayList;
import java.util.List;

/** A message from the child JVM. Like a {@link Request}, it writes its own fields. */
public final class Response implements Externalizable {
  private final List<RunResult> results;
  private boolean usable;
  private final List<String> withoutPoints;

  Response(List<RunResult> results, boolean usable, List<String> withoutPoints) {
    this.results = results;
    this.usable = usable;
    this.withoutPoints = withoutPoints;
  }

  /** Creates a response for {@link #readExternal}. */
  public Response() {
    this(new ArrayList<>(), false, new ArrayList<>());
  }

  /** Returns the results of the requested runs, up to the first that has not completed. */
  public List<RunResult> results() {
    return results;
  }

  /** Returns whether the JVM can take further requests. */
  public boolean usable() {
    return usable;
  }

  /** Returns the names of the libraries that the last run used without preemption. */
  public List<String> withoutPoints() {
    return withoutPoints;
  }

  @Override
  public void writeExternal(ObjectOutput out) throws IOException {
    out.writeInt(results.size());
    for (RunResult result : results) {
      result.writeTo(out);
    }
    out.writeBoolean(usable);
    out.writeInt(withoutPoints.size());
    for (String library : withoutPoints) {
      out.writeUTF(library);
    }
  }

  @Override
  public void readExternal(ObjectInput in) throws IOException, ClassNotFoundException {
    for (int left = in.readInt(); left > 0; left--) {
      results.add(RunResult.readFrom(in));
    }
    usable = in.readBoolean();
    for (int left = in.readInt(); left > 0; left--) {
      withoutPoints.add(in.readUTF());
    }
  }
}
