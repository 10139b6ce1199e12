package dev.lockstep.tlc.engine.internal.compiler;

import dev.lockstep.evaluator.internal.search.ReplayPosition;
import dev.lockstep.evaluator.internal.search.SearchPosition;
import java.lang.invoke.MethodHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * The results that a {@link UserOperator} has returned to Lockstep's engine. The operator may keep
 * state, so after a fallback TLC gets these results instead of repeating the calls. This class is
 * thread-safe.
 */
final class UserCallLog {

  /** The number of entries at which Lockstep's engine gives up. Each takes about 300 bytes. */
  private static final int MAX_ENTRIES = 200_000;

  /** Consecutive calls with the same arguments and the same result. */
  private static final class Entry {
    final Value result;
    long calls;

    Entry(Value result) {
      this.result = result;
    }
  }

  private final String name;
  private final MethodHandle code;
  private final Map<List<Object>, Deque<Entry>> entries = new ConcurrentHashMap<>();
  private final AtomicInteger size = new AtomicInteger();
  private volatile boolean isRewound;

  UserCallLog(String name, MethodHandle code) {
    this.name = name;
    this.code = code;
  }

  /** Notes that TLC starts the search again. */
  void rewind() {
    isRewound = true;
  }

  /** Calls the operator, or returns the result of an earlier call that is being repeated. */
  Value call(Value[] arguments) throws Throwable {
    SearchPosition position = SearchPosition.current();
    if (position instanceof ReplayPosition replay) {
      return new ValueConverter().toTlc(replay.recorded());
    } else if (position == null) {
      Value earlier = isRewound && !entries.isEmpty() ? take(keyOf(arguments)) : null;
      return earlier != null ? earlier : (Value) code.invoke(arguments);
    } else if (size.get() >= MAX_ENTRIES) {
      throw UserOperator.unsupported(name, "has too many different calls to record");
    }
    List<Object> key = keyOf(arguments);
    Value result = (Value) code.invoke(arguments);
    if (!key.isEmpty()) {
      add(key, result);
    }
    return result;
  }

  private void add(List<Object> key, Value result) {
    Deque<Entry> results = entries.computeIfAbsent(key, first -> new ArrayDeque<>(1));
    synchronized (results) {
      if (results.isEmpty() || !isSame(results.getLast().result, result)) {
        results.add(new Entry(result));
        size.incrementAndGet();
      }
      results.getLast().calls++;
    }
  }

  private @Nullable Value take(List<Object> key) {
    Deque<Entry> results = entries.get(key);
    if (results == null) {
      return null;
    }
    synchronized (results) {
      Entry first = results.peekFirst();
      if (first != null && --first.calls == 0) {
        results.removeFirst();
      }
      return first == null ? null : first.result;
    }
  }

  private static boolean isSame(Value one, Value other) {
    try {
      return one.equals(other);
    } catch (RuntimeException e) {
      // TLC cannot compare values of different kinds.
      return false;
    }
  }

  /**
   * Identifies the arguments of a call. The key is empty unless all of them are atoms, and such a
   * call is not recorded.
   */
  private static List<Object> keyOf(Value[] arguments) {
    List<Object> key = new ArrayList<>(arguments.length);
    for (Value argument : arguments) {
      switch (argument) {
        case IntValue integer -> key.add(integer.val);
        case BoolValue truth -> key.add(truth.val);
        case StringValue string -> key.add(string.val.toString());
        case ModelValue value -> key.add(List.of(value.val.toString()));
        default -> {
          return List.of();
        }
      }
    }
    return key;
  }
}
