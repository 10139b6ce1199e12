package dev.lockstep.testing;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/** A test of every protocol, or of some, which gets the protocol's name. */
@Documented
@ParameterizedTest(name = "{0}", allowZeroInvocations = true)
@ArgumentsSource(ProtocolArguments.class)
@Tag("protocol")
@Retention(RUNTIME)
@Target(METHOD)
public @interface ProtocolTest {

  /** Which protocols can be tested at all. */
  Having having() default Having.CODE;

  /** The protocols that the test is about, if it is not about all. */
  String[] of() default {};

  /** The lowest level at which it runs for all its protocols; see {@link Selection}. */
  Level from() default Level.CI;

  /** What a protocol needs to have. */
  enum Having {
    /** A spec: all of them. */
    SPEC,
    /** Code that is compared with the spec. */
    CODE,
    /** Wrong versions of the code with a twin, a spec that has the same fault. */
    SHARED_FAULTS
  }
}
