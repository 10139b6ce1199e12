package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.SearchPosition;
import dev.lockstep.evaluator.internal.term.ForeignOperator;
import dev.lockstep.evaluator.internal.term.Purity;
import dev.lockstep.evaluator.internal.value.EvaluationException;
import dev.lockstep.evaluator.internal.value.Value;
import dev.lockstep.tlc.engine.internal.ConstantPool;
import dev.lockstep.tlc.engine.internal.TlcInternals;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tlc2.value.IValue;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.OpValue;

/**
 * An operator that the user has written in Java, as Lockstep's evaluator calls it. Nothing is known
 * about its code, so it counts as impure. Its arguments must be atoms, because TLC can represent
 * any other value in several ways, which the code could distinguish.
 *
 * @param code the handle through which TLC calls the method
 */
record UserOperator(String name, MethodHandle code, ValueConverter values)
    implements ForeignOperator {

  /** The classes through which an operator can ask TLC about its search or its current state. */
  private static final Pattern CHECKER_CLASSES =
      Pattern.compile(
          "tlc2/(TLC|module/TLC|tool/(?!EvalException)|util/IdThread|value/RandomEnumerable)");

  /** The names of arrays, and of the classes of the JDK and of TLC. */
  private static final Pattern PROVIDED_CLASSES =
      Pattern.compile("\\[|(javax?|jdk|sun|tla2sany|util)/|tlc2/(?!overrides/)");

  /** The number of classes that are examined for one operator. */
  private static final int MAX_CLASSES = 1000;

  /** Returns the operator for a method, if Lockstep's evaluator can call it. */
  static UserOperator of(OpValue operator, Method method, ValueConverter values) {
    if (!isCallable(operator, method)) {
      throw unsupported(method.getName(), "uses TLC's checker or evaluator");
    }
    return new UserOperator(
        method.getName(),
        (MethodHandle) TlcInternals.get(MethodValue.class, "mh", operator),
        values);
  }

  /** Returns whether an operator takes values, and its code does not refer to TLC's checker. */
  static boolean isCallable(OpValue operator, Method method) {
    try {
      return operator instanceof MethodValue
          && method.getParameterCount() > 0
          && !mayUseChecker(method.getDeclaringClass());
    } catch (IOException e) {
      return false;
    }
  }

  /** Examines a class, and the classes of the user that it uses directly or indirectly. */
  private static boolean mayUseChecker(Class<?> owner) throws IOException {
    List<String> classes = new ArrayList<>(List.of(owner.getName().replace('.', '/')));
    for (int i = 0; i < classes.size(); i++) {
      Object[] constants = ConstantPool.of(owner.getClassLoader(), classes.get(i));
      if ((i == 0 && constants.length == 0) || i == MAX_CLASSES) {
        return true;
      }
      for (Object constant : constants) {
        if (constant instanceof String text && CHECKER_CLASSES.matcher(text).find()) {
          return true;
        }
        if (constant instanceof int[] entry && entry[0] == ConstantPool.CLASS) {
          String name = (String) constants[entry[1]];
          if (!PROVIDED_CLASSES.matcher(name).lookingAt() && !classes.contains(name)) {
            classes.add(name);
          }
        }
      }
    }
    return false;
  }

  static EvaluationException unsupported(String name, String reason) {
    return EvaluationException.unsupported(
        "the operator %s, which is written in Java and %s".formatted(name, reason));
  }

  @Override
  public Purity purity() {
    return Purity.READS;
  }

  @Override
  public Value apply(Value[] arguments) {
    SearchPosition position = SearchPosition.current();
    if (position == null) {
      throw unsupported(name, "is called outside of a search");
    }
    for (Value argument : arguments) {
      if (!argument.isAtom()) {
        throw unsupported(name, "gets a set or a function");
      }
    }
    position.beforeImpureCall(name);
    if (position instanceof ReplayPosition replay) {
      return replay.recorded();
    }
    Value result = values.fromTlc(call(values.allToTlc(arguments)));
    position.record(result);
    return result;
  }

  private IValue call(tlc2.value.impl.Value[] arguments) {
    try {
      return (IValue) code.invoke(arguments);
    } catch (EvaluationException | VirtualMachineError e) {
      throw e;
    } catch (Throwable e) {
      throw unsupported(name, "fails");
    }
  }
}
