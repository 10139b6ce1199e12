package dev.lockstep.turns;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * A test of every protocol, which gets the protocol's name. A build runs it for the protocols that
 * changed since they last passed it and for those whose turn it is, so that a build does not take
 * longer with every protocol; docs/what-is-checked-when.md has the rules.
 */
@Documented
@ParameterizedTest(name = "{0}", allowZeroInvocations = true)
@ArgumentsSource(ProtocolsInTurn.class)
@ExtendWith(ProtocolsInTurn.class)
@Retention(RUNTIME)
@Target(METHOD)
public @interface ProtocolTest {

  /** Which protocols can be tested at all. */
  Having value() default Having.CODE;

  /** The protocols that the test is about, if it is not about all. */
  String[] of() default {};

  /** Folders beside a protocol's spec whose files the test reads, too. */
  String[] reads() default {};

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
