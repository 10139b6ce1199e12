package dev.lockstep.driver;

import dev.lockstep.driver.internal.code.CodeUnderTest;
import dev.lockstep.driver.internal.code.JavaImplementation;
import dev.lockstep.driver.internal.code.PipedImplementation;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * An implementation under test, in any language. It reports values in the same format as a log
 * does. In that format, a string may stand for either a TLA+ string or a model value.
 *
 * <p>This class is not thread-safe.
 */
public abstract class Implementation implements AutoCloseable {

  final CodeUnderTest code;

  private Implementation(CodeUnderTest code) {
    this.code = code;
  }

  /**
   * Returns an implementation that is controlled by a driver in this JVM.
   *
   * @param drivers creates the driver, and a new one after a driver has failed or hung
   * @param stepTimeout the maximum time for one call of the driver
   */
  public static Implementation of(Supplier<? extends Driver> drivers, Duration stepTimeout) {
    return wrap(new JavaImplementation(drivers, stepTimeout));
  }

  /** Returns an implementation that is controlled by a command which speaks the line protocol. */
  public static Implementation of(CommandLine command) {
    return wrap(new PipedImplementation(command));
  }

  private static Implementation wrap(CodeUnderTest wrapped) {
    return new Implementation(wrapped) {
      @Override
      public void close() {
        wrapped.close();
      }
    };
  }

  /** Stops the implementation and releases its resources. */
  @Override
  public abstract void close();
}
