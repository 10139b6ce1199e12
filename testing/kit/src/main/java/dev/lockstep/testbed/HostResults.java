package dev.lockstep.testbed;

import dev.lockstep.calls.internal.CallHistory;
import dev.lockstep.common.internal.result.Diagnostic;
import dev.lockstep.tlc.Verdict;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results that only a run on hosts has.
 *
 * @param recovery the verdict on the demand that each node serves again, if it was checked
 * @param notes further lines of the report
 * @param warnings the warnings about the run
 * @param nativeCode the native libraries that the processes have loaded
 * @param hasExits whether a process has ended by itself
 * @param millis the virtual time of the run
 * @param gaps the places at which the log for the spec may be incomplete
 * @param calls the clients' calls, if they were drawn from a spec
 */
record HostResults(
    @Nullable Verdict recovery,
    RecoveryReport recoveryReport,
    List<String> notes,
    List<Diagnostic> warnings,
    List<String> nativeCode,
    boolean hasExits,
    long millis,
    LogGaps gaps,
    @Nullable CallHistory calls)
    implements Serializable {

  static final HostResults NONE =
      new HostResults(
          null, RecoveryReport.NONE, List.of(), List.of(), List.of(), false, 0, LogGaps.NONE, null);

  HostResults withoutRecovery() {
    return new HostResults(
        null, RecoveryReport.NONE, notes, warnings, nativeCode, hasExits, millis, gaps, calls);
  }

  HostResults withCalls(CallHistory drawn, String note, List<Diagnostic> more) {
    return new HostResults(
        recovery,
        recoveryReport,
        Stream.concat(Stream.of(note), notes.stream()).toList(),
        Stream.concat(warnings.stream(), more.stream()).toList(),
        nativeCode,
        hasExits,
        millis,
        gaps,
        drawn);
  }
}
