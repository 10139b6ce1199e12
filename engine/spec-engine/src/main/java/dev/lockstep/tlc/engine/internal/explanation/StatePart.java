package dev.lockstep.tlc.engine.internal.explanation;

import dev.lockstep.tlc.internal.spec.Read;
import dev.lockstep.tlc.internal.spec.TraceStep;
import dev.lockstep.value.TlaValue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A named part of the state after one step. Its value is null if the state has no such part. */
record StatePart(int step, String name, @Nullable TlaValue value) {

  /** Returns a part after the step that last changed it, or else in the initial state. */
  static StatePart atLastChange(Read read, List<TraceStep> steps) {
    StatePart later = null;
    for (int at = steps.size() - 1; at >= 0; at--) {
      var part = new StatePart(at, read.variable(), steps.get(at).state().get(read.variable()));
      for (TlaValue key : read.path()) {
        part = part.select(key);
      }
      if (later != null && !Objects.equals(later.value, part.value)) {
        break;
      }
      later = part;
    }
    return Objects.requireNonNull(later);
  }

  private StatePart select(TlaValue key) {
    String entry = name + "[" + key + "]";
    return switch (value) {
      case TlaValue.SetOf(var all) ->
          new StatePart(step, "whether " + name + " has " + key, TlaValue.of(all.contains(key)));
      case TlaValue.RecordOf(var fields) when key instanceof TlaValue.Str(var field) ->
          new StatePart(step, name + "." + field, fields.get(field));
      case TlaValue.FunctionOf(var mappings) -> new StatePart(step, entry, mappings.get(key));
      case TlaValue.SequenceOf(var all)
          when key instanceof TlaValue.Int(var i) && i > 0 && i <= all.size() ->
          new StatePart(step, entry, all.get(i - 1));
      case null, default -> new StatePart(step, entry, null);
    };
  }
}
