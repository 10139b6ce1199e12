package dev.lockstep.testbed;

import dev.lockstep.design.internal.BuildWarnings;
import dev.lockstep.tlc.Verdict;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of {@link TestBed#run}. Its {@link #toString} is the report. If a test drops a result
 * that does not hold without calling any of its methods, the JUnit build fails at its end.
 */
public final class TestBedResult {

  private final Verdict verdict;
  private final Path folder;
  private final Path schedule;
  private final String report;
  private final List<String> warningCodes;
  private final Optional<String> reasonCode;
  private final Map<String, Integer> symptoms;
  private final Runnable onRead;

  TestBedResult(
      Verdict verdict,
      Path folder,
      Path schedule,
      String report,
      List<String> warningCodes,
      Optional<String> reasonCode,
      Map<String, Integer> symptoms) {
    this.symptoms = Collections.unmodifiableMap(symptoms);
    this.verdict = verdict;
    this.folder = folder;
    this.schedule = schedule;
    this.report = report;
    this.warningCodes = warningCodes;
    this.reasonCode = reasonCode;
    this.onRead = verdict == Verdict.HOLDS ? () -> {} : BuildWarnings.untilRead(report);
  }

  /** Returns the worst verdict of all runs and checks. */
  public Verdict verdict() {
    onRead.run();
    return verdict;
  }

  /** Returns the code of each warning in the report, such as {@code "unobserved-variable"}. */
  public List<String> warningCodes() {
    onRead.run();
    return warningCodes;
  }

  /** Returns the code of the reason, such as {@code "no-recovery"}, if this is inconclusive. */
  public Optional<String> reasonCode() {
    onRead.run();
    return reasonCode;
  }

  /** Returns the number of violated runs with each symptom, including the known ones. */
  public Map<String, Integer> symptoms() {
    onRead.run();
    return symptoms;
  }

  /** Returns the folder with the logs of the run that decided the verdict. */
  public Path folder() {
    onRead.run();
    return folder;
  }

  /** Returns the file with the schedule of that run, or with a shorter one that also failed. */
  public Path schedule() {
    onRead.run();
    return schedule;
  }

  @Override
  public String toString() {
    onRead.run();
    return report;
  }
}
