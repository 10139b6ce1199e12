package dev.lockstep.trace.internal.omission;

import dev.lockstep.trace.TraceSource;

/** A log whose own warnings count omissions, which the search then does not report again. */
public interface ReportsOmissions {

  /**
   * Returns the number of events for which the warnings of this log report an omission.
   *
   * @param name a variable of the spec, or an {@linkplain #argument argument}
   */
  long reportedOmissions(String name);

  /** Returns {@link #reportedOmissions} of any log. */
  static long of(TraceSource source, String name) {
    return source instanceof ReportsOmissions log ? log.reportedOmissions(name) : 0;
  }

  /** Returns the name of an argument of an action. */
  static String argument(String parameter, String action) {
    return parameter + " of " + action;
  }
}
