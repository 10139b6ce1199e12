package dev.lockstep.tlc.engine.patch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Lets the test of {@code SelectSeq} be an operator that is written in Java, such as {@code
 * IsFiniteSet}. Without this patch, TLC accepts only an operator that is defined in TLA+.
 */
@Only17
final class SelectByJavaOperator {

  private SelectByJavaOperator() {}

  @Before("tlc2.module.Sequences.SelectSeq")
  static @Nullable Value select(Value sequence, Value test) {
    if (!(test instanceof MethodValue method && sequence.toTuple() instanceof TupleValue tuple)) {
      return null;
    }
    List<Value> selected = new ArrayList<>();
    for (Value element : tuple.elems) {
      if (!(method.apply(new Value[] {element}, EvalControl.Clear) instanceof BoolValue truth)) {
        throw new EvalException(
            EC.TLC_MODULE_ARGUMENT_ERROR,
            new String[] {"second", "SelectSeq", "boolean-valued operator", test.toString()});
      }
      if (truth.val) {
        selected.add(element);
      }
    }
    return new TupleValue(selected.toArray(Value[]::new));
  }
}
