package dev.lockstep.tlc.engine.internal.operators;

import dev.lockstep.evaluator.internal.search.SearchPosition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tlc2.TLCGlobals;
import tlc2.module.TLC;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.util.IdThread;
import tlc2.value.Values;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * The operators {@code TLCGet} and {@code TLCSet} of TLC 1.8, for both engines. A patch makes
 * {@link TLC#TLCGet} and {@link TLC#TLCSet} call this class. A result of null means that there is
 * no {@link RunningCheck}, and leaves the call to TLC's own code.
 */
public final class CheckerOperators {

  private static final String NAMED_REGISTER = "s:";
  private static final String PROPERTY = "-D";

  private CheckerOperators() {}

  /** Evaluates {@code TLCGet(key)}. */
  public static @Nullable Value get(Value key) {
    RunningCheck check = RunningCheck.current();
    if (key instanceof StringValue text) {
      String name = text.val.toString();
      if (name.equals("revision")) {
        return CheckerRecords.revision();
      }
      if (name.startsWith(PROPERTY)) {
        String given = System.getProperty(propertyName(name), name);
        return new StringValue(check == null ? given : check.properties.getOrDefault(name, given));
      }
    }
    if (check == null) {
      if (register(key) != null && TLCGlobals.mainChecker == null && TLCGlobals.simulator == null) {
        throw new EvalException(
            EC.GENERAL,
            "the registers of TLCSet and TLCGet exist only in a check: use a spec without them");
      }
      return null;
    }
    Value value = lookUp(check, key);
    if (value == null) {
      throw new EvalException(
          EC.TLC_MODULE_TLCGET_UNDEFINED,
          key instanceof StringValue text ? text.val.toString() : key.toString());
    }
    return value;
  }

  /** Returns {@code TLCGet(key)}, or {@code otherwise} if that is undefined. */
  public static Value getOrDefault(Value key, Value otherwise) {
    RunningCheck check = RunningCheck.current();
    Value value = check == null ? null : lookUp(check, key);
    return value == null ? otherwise : value;
  }

  /** Evaluates {@code TLCSet(key, value)}. */
  public static @Nullable Value set(Value key, Value value) {
    RunningCheck check = RunningCheck.current();
    String name = key instanceof StringValue text ? text.val.toString() : "";
    boolean isTrue = value instanceof BoolValue truth && truth.val;
    if (name.equals("pause") && isTrue) {
      throw new EvalException(
          EC.GENERAL, "Lockstep does not support TLCSet(\"pause\", TRUE): remove it from the spec");
    }
    if (check == null) {
      return null;
    }
    if (check.isExplaining()) {
      return BoolValue.ValTrue;
    }
    Object register = register(key);
    if (register != null) {
      check.registers().set(check.worker(), register, value);
    } else if (name.startsWith(PROPERTY)) {
      check.properties.put(name, value.toString());
    } else if (name.equals("exit")) {
      if (isTrue) {
        check.exit();
      }
    } else if (!name.equals("pause")) {
      throw new EvalException(
          EC.TLC_MODULE_ARGUMENT_ERROR,
          new String[] {"first", "TLCSet", "nonnegative integer", Values.ppr(key.toString())});
    }
    return BoolValue.ValTrue;
  }

  /** Returns {@code TLCGet("action")} in a successor of the state that is being expanded. */
  public static Value actionOfSuccessor() {
    return action(level() + 1);
  }

  private static Value action(int level) {
    return Optional.ofNullable(RunningCheck.current())
        .flatMap(check -> check.actionAtLevel(level))
        .map(CheckerRecords::action)
        .orElseGet(CheckerRecords::unknownAction);
  }

  private static @Nullable Value lookUp(RunningCheck check, Value key) {
    Object register = register(key);
    if (register != null) {
      return check.registers().get(check.worker(), register);
    }
    if (!(key instanceof StringValue text)) {
      throw new EvalException(
          EC.TLC_MODULE_ONE_ARGUMENT_ERROR,
          new String[] {"TLCGet", "nonnegative integer", Values.ppr(key.toString())});
    }
    String name = text.val.toString();
    return switch (name) {
      case "level" -> IntValue.gen(level());
      case "diameter", "distinct", "generated", "queue" -> exact(check.count(name));
      case "duration" -> exact(check.seconds());
      case "stats" -> CheckerRecords.value(check.allStatistics());
      case "config" -> CheckerRecords.value(check.allSettings());
      case "spec" -> CheckerRecords.spec(check.tool());
      case "action" -> action(level());
      case "all" -> check.registers().all(Integer.class);
      case "all:named" -> check.registers().all(String.class);
      default -> null;
    };
  }

  /** Returns the key of the register that a value names, or null if it names none. */
  private static @Nullable Object register(Value key) {
    return switch (key) {
      case IntValue number when number.val >= 0 -> Integer.valueOf(number.val);
      case StringValue text when text.val.toString().startsWith(NAMED_REGISTER) ->
          text.val.toString();
      default -> null;
    };
  }

  /** Returns the name in {@code -Dname}. Java rejects an empty name, and no property has "-D". */
  private static String propertyName(String option) {
    return option.equals(PROPERTY) ? option : option.substring(PROPERTY.length());
  }

  private static int level() {
    SearchPosition position = SearchPosition.current();
    if (position != null) {
      return position.level();
    }
    TLCState expanded = IdThread.getCurrentState();
    return expanded == null ? 0 : expanded.getLevel();
  }

  private static @Nullable Value exact(@Nullable Long count) {
    if (count != null && count > Integer.MAX_VALUE) {
      throw new EvalException(EC.TLC_MODULE_OVERFLOW, count.toString());
    }
    return count == null ? null : IntValue.gen(count.intValue());
  }
}
