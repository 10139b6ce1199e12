package dev.lockstep.junit;

import static org.junit.jupiter.api.Assertions.fail;

import dev.lockstep.common.internal.result.Assessment;
import dev.lockstep.common.internal.result.Outcome;
import dev.lockstep.common.internal.text.TextStyle;
import dev.lockstep.conformance.Budget;
import dev.lockstep.driver.Driver;
import dev.lockstep.driver.DriverException;
import dev.lockstep.driver.Finding;
import dev.lockstep.driver.FindingScenario;
import dev.lockstep.driver.FindingText;
import dev.lockstep.driver.Freedom;
import dev.lockstep.driver.Implementation;
import dev.lockstep.driver.TrialReport;
import dev.lockstep.driver.TrialReport.Coverage;
import dev.lockstep.driver.internal.run.DriveRequest;
import dev.lockstep.driver.internal.run.DriveResult;
import dev.lockstep.paths.BoundedModel;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.Verdict;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/** Runs the trial of a {@link SpecTest}, and converts its report into dynamic JUnit tests. */
final class SpecTestFactory {

  private static final String ON_CLASS_PATH = "classpath:";
  private static final int WIDTH = 110;

  private final TrialReport report;
  private final Assessment assessment;
  private final String text;
  private final boolean isVacuous;

  /** The text of each difference, keyed by its action, or by the empty string if it has none. */
  private final Map<String, String> differences = new LinkedHashMap<>();

  private SpecTestFactory(DriveResult result) {
    report = result.report();
    assessment = result.assessment();
    text = result.text();
    isVacuous = result.isVacuous();
    for (Finding found : report.findings()) {
      differences.put(
          found.action().map(action -> action.name()).orElse(""),
          String.join("\n", FindingText.lines(found, WIDTH, result.model())) + "\n");
    }
  }

  static Stream<DynamicTest> of(Driver driver) {
    FollowsSpec annotation = driver.getClass().getAnnotation(FollowsSpec.class);
    if (annotation == null) {
      throw new IllegalStateException(
          driver.getClass().getName() + " needs @FollowsSpec, which says which spec it follows");
    }
    return run(driver, annotation).tests().stream();
  }

  private static SpecTestFactory run(Driver driver, FollowsSpec annotation) {
    try (BoundedModel model = model(annotation, driver.getClass());
        Implementation code =
            Implementation.of(() -> driver, Duration.ofMillis(annotation.stepTimeoutMillis()))) {
      DriveResult result = request(annotation).run(model, code, progress -> {});
      TrialReport report = result.report();
      if (!annotation.scenario().isEmpty() && report.finding().isPresent()) {
        FindingScenario.write(Path.of(annotation.scenario()), model, report.finding().get());
      }
      return new SpecTestFactory(result);
    } catch (SpecException e) {
      String place = e.file().isEmpty() ? "" : e.file() + ":" + e.line() + ": ";
      throw new IllegalStateException(place + e.getMessage(), e);
    } catch (DriverException e) {
      throw new IllegalStateException(e.getMessage() + "\n  " + e.hint(), e);
    } catch (IOException e) {
      throw new IllegalStateException("the scenario cannot be written: " + e.getMessage(), e);
    }
  }

  private static BoundedModel model(FollowsSpec annotation, Class<?> test) throws SpecException {
    if (annotation.spec().isEmpty() == annotation.protocol().isEmpty()) {
      throw new IllegalStateException(
          "@FollowsSpec of " + test.getName() + " needs either a protocol or a spec");
    }
    if (annotation.spec().isEmpty()) {
      return BoundedModel.ofCatalog(
          annotation.protocol(),
          annotation.model().isEmpty() ? Optional.empty() : Optional.of(annotation.model()));
    }
    String config =
        annotation.config().isEmpty()
            ? annotation.spec().replaceFirst("\\.tla$", ".cfg")
            : annotation.config();
    return BoundedModel.ofFiles(file(annotation.spec(), test), file(config, test), List.of());
  }

  private static Path file(String name, Class<?> test) {
    if (!name.startsWith(ON_CLASS_PATH)) {
      return Path.of(name);
    }
    String resource = name.substring(ON_CLASS_PATH.length());
    URL url = test.getClassLoader().getResource(resource);
    if (url == null || !url.getProtocol().equals("file")) {
      throw new IllegalStateException(
          "there is no file " + resource + " in a directory of the class path");
    }
    try {
      return Path.of(url.toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("no file: " + url, e);
    }
  }

  private static DriveRequest request(FollowsSpec annotation) {
    return DriveRequest.builder()
        .budget(new Budget(annotation.maxStates(), Duration.ofSeconds(annotation.budgetSeconds())))
        .maxLength(annotation.maxLength())
        .seed(annotation.seed())
        .moreSteps(annotation.moreSteps())
        .freedom(Freedom.of(reasons(annotation.mayRefuse()), reasons(annotation.mayAccept())))
        .probe(annotation.probe())
        .keepGoing(annotation.keepGoing())
        .strict(annotation.strict())
        .build();
  }

  private static Map<String, String> reasons(String[] texts) {
    Map<String, String> reasons = new HashMap<>();
    for (String text : texts) {
      String[] parts = text.split(":", 2);
      if (parts.length < 2) {
        throw new IllegalStateException("'" + text + "' is not \"Action: reason\"");
      }
      reasons.put(parts[0].strip(), parts[1].strip());
    }
    return reasons;
  }

  private List<DynamicTest> tests() {
    List<DynamicTest> tests = new ArrayList<>();
    Map<String, String> culprits = new LinkedHashMap<>(differences);
    for (Map.Entry<String, Coverage> action : report.actions().entrySet()) {
      Coverage coverage = action.getValue();
      String name =
          "%s: %,d of %,d steps".formatted(action.getKey(), coverage.taken(), coverage.all());
      String found = culprits.remove(action.getKey());
      tests.add(
          DynamicTest.dynamicTest(
              name, found == null ? () -> assertActionFinished(coverage) : () -> fail(found)));
    }
    // The remaining differences belong to no action of the model.
    Executable whole =
        culprits.isEmpty()
            ? this::assertSpecCovered
            : () -> fail(String.join("\n", culprits.values()));
    tests.add(DynamicTest.dynamicTest(report.model() + ": the whole", whole));
    return tests;
  }

  private void assertActionFinished(Coverage coverage) {
    if (report.verdict() != Verdict.HOLDS && coverage.taken() < coverage.all()) {
      throw new TestAbortedException("not all steps were taken: " + stopReason());
    }
    rejectVacuousResult();
    if (coverage.taken() == 0) {
      throw new TestAbortedException("no step of this action was confirmed:\n" + text);
    }
  }

  /** Fails or aborts a test whose result is vacuous, so that it does not appear to have passed. */
  private void rejectVacuousResult() {
    if (isVacuous) {
      String doubts = "this says next to nothing: " + String.join("; ", assessment.warningTexts());
      if (assessment.hasReason(Assessment.Reason.STRICT)) {
        fail(doubts);
      }
      throw new TestAbortedException(doubts);
    }
  }

  private void assertSpecCovered() {
    if (assessment.outcome() == Outcome.VIOLATED) {
      throw new TestAbortedException(stopReason());
    }
    // Shown by IDEs and build tools beside the test.
    System.out.print(text);
    rejectVacuousResult();
    if (assessment.outcome() == Outcome.INCONCLUSIVE) {
      fail(
          assessment.hasReason(Assessment.Reason.STRICT)
              ? "inconclusive, because the test is strict: "
                  + String.join("; ", assessment.warningTexts())
              : assessment.toText(TextStyle.PLAIN));
    }
  }

  private String stopReason() {
    return report.finding().map(found -> found.kind().sentence()).or(report::exhausted).orElse("");
  }
}
