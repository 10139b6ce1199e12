package dev.lockstep.durable.jdbc.internal.h2;

import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.call;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.proxyFor;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.read;
import static dev.lockstep.durable.jdbc.internal.h2.H2Reflection.write;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;

/**
 * Runs an action at the start and at the end of each statement of an H2 database, on the thread of
 * that statement. {@code Connection.commit} counts as a statement. This class is thread-safe.
 *
 * <p>At both points, H2 asks its logger whether it should log slow statements, so the hook wraps
 * that logger. H2's {@code DatabaseEventListener} is not suitable, because it reports the end of a
 * statement before the automatic commit.
 */
final class StatementHook {
  private final int commandModule;
  private final Method getTrace;
  private final Field traceWriter;
  private final Method isEnabled;

  StatementHook(H2Reflection classes) throws ReflectiveOperationException {
    commandModule = classes.field("message.Trace", "COMMAND").getInt(null);
    getTrace = classes.method("engine.Database", "getTrace", int.class);
    traceWriter = classes.field("message.Trace", "traceWriter");
    isEnabled = classes.method("message.TraceWriter", "isEnabled", int.class);
  }

  void install(Object database, Runnable action) {
    Object trace = call(getTrace, database, commandModule);
    Object original = read(traceWriter, trace);
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.equals(isEnabled)) {
            action.run();
            return call(isEnabled, original, arguments);
          }
          // The interface of the logger is not public.
          method.setAccessible(true);
          return call(method, original, arguments);
        };
    write(traceWriter, trace, proxyFor(traceWriter, handler));
  }
}
