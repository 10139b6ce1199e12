package dev.lockstep.tlc.engine.internal.exhaustive;

import dev.lockstep.evaluator.internal.search.SearchModel;
import dev.lockstep.evaluator.internal.term.Term;
import dev.lockstep.evaluator.internal.value.Functions;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.compiler.NameScope;
import dev.lockstep.tlc.engine.internal.compiler.TermCompiler;
import dev.lockstep.tlc.engine.internal.compiler.ValueConverter;
import dev.lockstep.tlc.engine.internal.interpreted.LoadedSpec;
import dev.lockstep.tlc.engine.internal.interpreted.ModelReductions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.Action;
import tlc2.tool.impl.FastTool;
import tlc2.value.IMVPerm;
import tlc2.value.IValue;
import tlc2.value.impl.ModelValue;

/**
 * Translates a loaded spec and its configuration into the model that Lockstep's engine searches.
 */
public final class ModelTranslation {

  private ModelTranslation() {}

  public static SearchModel of(LoadedSpec spec, TermCompiler translator, Supplier<Term> next) {
    FastTool tool = spec.tool();
    SemanticNode view = tool.getViewSpec();
    return new SearchModel(
        translator.terms(),
        spec.variables().size(),
        translator.init(),
        next.get(),
        properties(tool.getInvariants(), translator),
        properties(tool.getImpliedInits(), translator),
        properties(tool.getImpliedActions(), translator),
        translator.expressions(List.of(tool.getModelConstraints()), NameScope.EMPTY),
        translator.expressions(List.of(tool.getActionConstraints()), NameScope.EMPTY),
        view == null ? null : translator.expression(view, NameScope.EMPTY),
        permutations(spec, translator.values()),
        tool.getModelConfig().getCheckDeadlock());
  }

  private static List<Term> properties(Action[] properties, TermCompiler translator) {
    return Stream.of(properties).map(translator::formula).toList();
  }

  /** Returns the permutations of the symmetry, as functions on model values. */
  public static List<Value> permutations(LoadedSpec spec, ValueConverter values) {
    List<Value> functions = new ArrayList<>();
    for (IMVPerm permutation : ModelReductions.permutations(spec.tool())) {
      List<Value> moved = new ArrayList<>();
      List<Value> images = new ArrayList<>();
      for (ModelValue value : spec.modelValues().values()) {
        IValue image = permutation.get(value);
        if (image != null) {
          moved.add(values.fromTlc(value));
          images.add(values.fromTlc(image));
        }
      }
      functions.add(Functions.of(moved.toArray(new Value[0]), images.toArray(new Value[0])));
    }
    return functions;
  }
}
