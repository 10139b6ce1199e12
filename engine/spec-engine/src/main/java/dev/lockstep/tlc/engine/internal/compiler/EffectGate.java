package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.SearchPosition;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import dev.lockstep.tlc.engine.internal.operators.FileOperators;
import dev.lockstep.tlc.engine.internal.operators.JsonOperators;
import dev.lockstep.tlc.engine.internal.operators.ProgramOperators;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.impl.FastTool;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * Intercepts the calls of a spec's impure operators, so that a formula can be evaluated a second
 * time without repeating its effects. This class is thread-safe.
 *
 * <ul>
 *   <li>At a {@link ReplayPosition}, TLC's evaluator gets the same answers as Lockstep's, and no
 *       operator runs.
 *   <li>The results of the operators that access files and programs are kept. They answer the same
 *       calls again after a fallback, and while a counterexample is being explained.
 *   <li>The user's own operators in Java get a {@link UserCallLog}.
 * </ul>
 */
public final class EffectGate {

  /** The results of the calls of one operator with the same arguments. */
  private static final class Calls {
    final List<Value> results = new ArrayList<>(1);

    /** The number of these calls that the current search has made. */
    int made;

    /** The text of the last result, or an empty string if it has not been needed yet. */
    String lastText = "";

    /**
     * Appends a result. Equal results share one value, because an action may read the same file in
     * every state.
     */
    @SuppressWarnings("ReferenceEquality") // Each read of a large file returns the same object.
    void add(Value result) {
      Value last = results.isEmpty() ? null : results.getLast();
      if (last == null || last == result) {
        results.add(result);
        return;
      }
      String text = result.toString();
      results.add(text.equals(lastText) ? last : result);
      lastText = text;
    }
  }

  private final BooleanSupplier isExplaining;
  private final List<UserCallLog> userCalls = new ArrayList<>();
  private final LinkedHashMap<List<Object>, Calls> external =
      new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

  private EffectGate(BooleanSupplier isExplaining) {
    this.isExplaining = isExplaining;
  }

  /**
   * Creates the gate of a loaded spec.
   *
   * @param isExplaining tests whether the calling thread evaluates only to explain a result
   */
  public static EffectGate install(FastTool tool, BooleanSupplier isExplaining) {
    EffectGate gate = new EffectGate(isExplaining);
    Set<MethodValue> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (ModuleNode module : tool.getSpecProcessor().getModuleTbl().getModuleNodes()) {
      for (OpDefNode definition : module.getOpDefs()) {
        if (definition.getBody() != null
            && definition.getBody().getToolObject(tool.getId()) instanceof MethodValue operator
            && seen.add(operator)) {
          gate.intercept(operator);
        }
      }
    }
    return gate;
  }

  /** Notes that the search starts again. Its calls are answered as the earlier ones were. */
  public synchronized void rewind() {
    external.values().forEach(calls -> calls.made = 0);
    userCalls.forEach(UserCallLog::rewind);
  }

  /** Keeps only the last results of the most recent calls, which suffice for an explanation. */
  public synchronized void forgetAllBut(int recent) {
    while (external.size() > recent) {
      external.pollFirstEntry();
    }
    for (Calls calls : external.values()) {
      calls.results.subList(0, calls.results.size() - 1).clear();
      calls.made = 1;
    }
  }

  /**
   * Returns {@code TLCGet(key)} for TLC's evaluator if the thread is at a {@link ReplayPosition},
   * and null otherwise.
   */
  public static @Nullable Value replayedGet(Value key, boolean isPrimed) {
    if (!(SearchPosition.current() instanceof ReplayPosition replay)) {
      return null;
    }
    return key instanceof StringValue name && name.val.toString().equals("level")
        ? IntValue.gen(replay.level() + (isPrimed && replay.level() > 0 ? 1 : 0))
        : new ValueConverter().toTlc(replay.recorded());
  }

  private void intercept(MethodValue operator) {
    Method method = TlcInternals.javaMethod(operator);
    if (method == null || JavaOperator.purityOf(method) == Purity.PURE) {
      return;
    }
    MethodHandle original = (MethodHandle) TlcInternals.get(MethodValue.class, "mh", operator);
    Object interceptor;
    if (!JavaOperatorTranslator.isUsers(method)) {
      interceptor = new Interceptor(method);
    } else if (UserOperator.isCallable(operator, method)) {
      userCalls.add(new UserCallLog(method.getName(), original));
      interceptor = userCalls.getLast();
    } else {
      return;
    }
    try {
      MethodHandle gated =
          MethodHandles.lookup()
              .bind(interceptor, "call", MethodType.methodType(Value.class, Value[].class));
      if (method.getParameterCount() == 0) {
        gated = gated.bindTo(new Value[0]);
      }
      TlcInternals.set(MethodValue.class, "mh", operator, gated.asType(original.type()));
    } catch (ReflectiveOperationException e) {
      throw TlcInternals.incompatibleTlc(e);
    }
  }

  private final class Interceptor {

    private final Method method;
    private final Purity purity;

    /** Whether the operator accesses files or programs. */
    private final boolean isExternal;

    Interceptor(Method method) {
      Class<?> owner = method.getDeclaringClass();
      this.method = method;
      this.purity = JavaOperator.purityOf(method);
      this.isExternal =
          owner == FileOperators.class
              || owner == JsonOperators.class
              || owner == ProgramOperators.class;
    }

    @SuppressWarnings({"unused", "EffectivelyPrivate"}) // TLC calls it through a method handle.
    Value call(Value[] arguments) {
      if (SearchPosition.current() instanceof ReplayPosition replay) {
        return purity == Purity.READS
            ? new ValueConverter().toTlc(replay.recorded())
            : method.getName().equals("Print") ? arguments[1] : BoolValue.ValTrue;
      }
      if (!isExternal) {
        return invoke(arguments);
      }
      List<Object> key = keyOf(arguments);
      Value result = earlierResult(key);
      if (result == null) {
        result = invoke(arguments);
        keep(key, result);
      }
      return result;
    }

    private Value invoke(Object[] arguments) {
      return (Value) Objects.requireNonNull(TlcInternals.call(method, null, arguments));
    }

    /** Identifies a call in a form that does not depend on the engine that built its arguments. */
    private List<Object> keyOf(Value[] arguments) {
      List<Object> key = new ArrayList<>(List.of(method));
      for (Value argument : arguments) {
        try {
          key.add(argument.fingerPrint(1));
        } catch (RuntimeException e) {
          // An infinite set has no fingerprint.
          key.add(argument.toString());
        }
      }
      return key;
    }
  }

  private synchronized @Nullable Value earlierResult(List<Object> key) {
    Calls calls = external.get(key);
    if (calls == null) {
      return null;
    } else if (isExplaining.getAsBoolean()) {
      return calls.results.getLast();
    }
    return calls.made < calls.results.size() ? calls.results.get(calls.made++) : null;
  }

  private synchronized void keep(List<Object> key, Value result) {
    Calls calls = external.computeIfAbsent(key, unknown -> new Calls());
    calls.add(result);
    calls.made++;
  }
}
