package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.tlc.SpecException;
import dev.lockstep.tlc.engine.internal.ReachabilityWalk;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.WorkLimit;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.ModelConfig;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;

/**
 * The constant definitions that TLC has not evaluated while it loaded a spec, so that Lockstep's
 * evaluator can evaluate them instead. A definition is deferred if the model has only assumptions,
 * and if the definition is pure and exceeds the {@link WorkLimit}. This class is not thread-safe.
 */
public final class DeferredDefinitions {

  /**
   * The loading of a spec.
   *
   * @param <T> the type of the loaded spec
   */
  public interface Loader<T> {
    T load() throws SpecException;
  }

  private static final ThreadLocal<@Nullable DeferredDefinitions> LOADING = new ThreadLocal<>();

  /** The definitions, in the order in which TLC would have evaluated them. */
  private final List<OpDefNode> deferred = new ArrayList<>();

  /** Returns whether a configuration names no formula that is about states. */
  public static boolean hasOnlyAssumptions(ModelConfig config) {
    return (config.getSpec() + config.getInit() + config.getNext()).isEmpty()
        && (config.getView() + config.getSymmetry()).isEmpty()
        && config.getInvariants().size() + config.getProperties().size() == 0
        && config.getConstraints().size() + config.getActionConstraints().size() == 0;
  }

  /** Loads a spec, and adds its expensive definitions to this object. */
  public <T> T during(Loader<T> loader) throws SpecException {
    LOADING.set(this);
    try {
      return loader.load();
    } finally {
      LOADING.remove();
    }
  }

  /**
   * Returns the value of a definition while a spec is being loaded, or null if TLC is to evaluate
   * it as usual.
   *
   * @throws IllegalStateException if the definition is deferred. TLC then leaves it unevaluated, as
   *     it does with every definition that fails
   */
  public static @Nullable IValue evaluateIfCheap(
      Tool tool, OpDefNode definition, boolean mayDefer) {
    DeferredDefinitions loading = LOADING.get();
    if (loading == null || !hasOnlyAssumptions(tool.getModelConfig())) {
      return null;
    }
    Dependencies used = new Dependencies(tool, definition);
    if (!mayDefer || !used.isPure) {
      loading.complete(tool, each -> used.walk.seen().contains(each.getBody()));
      return null;
    }
    if (!loading.deferred.contains(definition)) {
      Optional<IValue> value = WorkLimit.within(() -> evaluate(tool, definition));
      if (value.isPresent()) {
        return value.get();
      }
      loading.deferred.add(definition);
    }
    throw new IllegalStateException(definition.getName() + " is deferred");
  }

  /**
   * Evaluates all deferred definitions with TLC. This must precede any unlimited evaluation by TLC,
   * which would otherwise evaluate a definition again at each use.
   */
  public void complete(Tool tool) {
    complete(tool, definition -> true);
  }

  private void complete(Tool tool, Predicate<OpDefNode> isNeeded) {
    for (OpDefNode definition : deferred.stream().filter(isNeeded).toList()) {
      deferred.remove(definition);
      try {
        definition.setToolObject(tool.getId(), evaluate(tool, definition));
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        // TLC ignores such a failure too, and reports it only if the definition is used.
      }
    }
  }

  private static IValue evaluate(Tool tool, OpDefNode definition) {
    IValue value =
        tool.eval(definition.getBody(), Context.Empty, TLCState.Empty, CostModel.DO_NOT_RECORD);
    value.deepNormalize();
    return value;
  }

  /** The expressions that the evaluation of a definition can reach. */
  private static final class Dependencies {
    final ReachabilityWalk walk = new ReachabilityWalk();
    boolean isPure = true;

    Dependencies(Tool tool, OpDefNode definition) {
      walk.add(definition.getBody());
      walk.run(
          (operator, at) -> {
            Object meaning = tool.lookup(operator, Context.Empty, false);
            Method method = TlcInternals.javaMethod(meaning);
            if (method != null) {
              isPure &= JavaOperator.purityOf(method) == Purity.PURE;
            } else if (meaning instanceof OpDefNode called) {
              walk.add(called.getBody());
            }
          });
    }
  }
}
