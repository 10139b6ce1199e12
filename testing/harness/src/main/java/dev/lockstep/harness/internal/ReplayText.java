package dev.lockstep.harness.internal;

import dev.lockstep.harness.internal.Replay.Stage;
import dev.lockstep.kit.internal.Texts;
import dev.lockstep.tlc.internal.explanation.FalseConjuncts;
import dev.lockstep.tlc.internal.spec.Conjunct;
import dev.lockstep.value.TlaValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats the steps of a {@link Replay} as text. */
public final class ReplayText {

  private ReplayText() {}

  /** Returns the lines for one step, without line terminators. */
  public static List<String> lines(Stage stage) {
    List<String> lines = new ArrayList<>();
    lines.add(title(stage));
    if (!stage.message().isEmpty()) {
      lines.add("   " + stage.message());
    }
    if (stage.number() == 0) {
      if (stage.same()) {
        stage.before().forEach((name, value) -> lines.add("   both: " + name + " = " + value));
      } else {
        addValues("code", stage.code(), lines);
        addValues("spec", stage.spec(), lines);
      }
    } else if (stage.same()) {
      if (stage.code().isPresent() && stage.message().isEmpty()) {
        addChanges("both", stage.before(), stage.code(), lines);
      }
    } else if (stage.message().isEmpty()) {
      addChanges("code", stage.before(), stage.code(), lines);
      addChanges("spec", stage.before(), stage.spec(), lines);
      stage.falseConjunct().ifPresent(conjunct -> addFalseGuard(conjunct, lines));
    }
    return lines;
  }

  private static String title(Stage stage) {
    if (stage.number() == 0) {
      return "0  the start" + (stage.same() ? "" : ": code and spec differ");
    }
    String action = stage.action().isEmpty() ? "the end" : stage.action();
    return stage.number() + "  " + action + (stage.same() ? "" : ": code and spec differ");
  }

  private static void addValues(
      String side, Optional<Map<String, TlaValue>> values, List<String> lines) {
    values.ifPresent(
        all -> all.forEach((name, value) -> lines.add("   " + side + ": " + name + " = " + value)));
  }

  private static void addChanges(
      String side,
      Map<String, TlaValue> before,
      Optional<Map<String, TlaValue>> after,
      List<String> lines) {
    if (after.isEmpty()) {
      lines.add("   " + side + ": does not take this step");
      return;
    }
    Texts.changes(before, after.get()).forEach(change -> lines.add("   " + side + ": " + change));
  }

  private static void addFalseGuard(Conjunct conjunct, List<String> lines) {
    lines.add("   false in the spec: " + FalseConjuncts.heading(conjunct));
    conjunct.causes().forEach(cause -> lines.add("     false: " + FalseConjuncts.heading(cause)));
  }
}
