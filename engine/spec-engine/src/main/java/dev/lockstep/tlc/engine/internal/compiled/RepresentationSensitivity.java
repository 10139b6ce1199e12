package dev.lockstep.tlc.engine.internal.compiled;

import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.Value;

/**
 * Finds operators whose result can depend on how TLC represents a value internally. For example,
 * {@code ToString} distinguishes {@code 1..2} from <code>{1, 2}</code>. Lockstep's states do not
 * record the representation, so TLC must evaluate a spec that uses such an operator.
 */
public final class RepresentationSensitivity {

  private final FastTool tool;
  private final ReachabilityWalk walk = new ReachabilityWalk();
  private @Nullable String found;

  private RepresentationSensitivity(FastTool tool) {
    this.tool = tool;
  }

  /**
   * Returns the name of such an operator, or null if the spec uses none. All definitions without
   * parameters are searched, because queries may be about definitions that the configuration does
   * not name.
   */
  public static @Nullable String find(FastTool tool) {
    RepresentationSensitivity search = new RepresentationSensitivity(tool);
    for (OpDefNode definition : tool.getSpecProcessor().getRootModule().getOpDefs()) {
      if (definition.getArity() == 0) {
        search.use(definition, /* mayVary= */ false);
      }
    }
    search.walk.run(
        (operator, at) ->
            search.use(
                operator, !(at instanceof OpApplNode call && search.hasConstantArguments(call))));
    return search.found;
  }

  private void use(SymbolNode operator, boolean mayVary) {
    Object meaning = tool.lookup(operator, Context.Empty, false);
    if (meaning instanceof OpDefNode definition) {
      walk.add(definition.getBody());
    } else if (found == null && mayVary && dependsOnRepresentation(meaning)) {
      found = operator.getName().toString();
    }
  }

  /**
   * Returns whether all arguments are names of constant values. Levels cannot decide this, because
   * a parameter has constant level whatever is passed for it.
   */
  private boolean hasConstantArguments(OpApplNode call) {
    for (SemanticNode argument : call.getArgs()) {
      if (!(argument instanceof OpApplNode name
          && name.getArgs().length == 0
          && tool.lookup(name.getOperator(), Context.Empty, false) instanceof Value)) {
        return false;
      }
    }
    return true;
  }

  private static boolean dependsOnRepresentation(Object operator) {
    Method method = TlcInternals.javaMethod(operator);
    if (method == null) {
      return false;
    }
    String owner = method.getDeclaringClass().getName();
    return method.getName().equals("ToString")
        || !(owner.startsWith("tlc2.module.")
            || owner.endsWith(".internal.operators.SetOperators")
            || owner.endsWith(".internal.operators.SequenceOperators"));
  }
}
