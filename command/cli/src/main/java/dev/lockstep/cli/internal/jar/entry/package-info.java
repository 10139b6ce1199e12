/**
 * Starts a program of {@code tla2tools.jar} on a suitable JVM. The jar contains these classes
 * compiled for Java 8, so they may use neither later features nor other classes of Lockstep. They
 * avoid lambdas and regular expressions, which would double the start-up time of the first JVM.
 */
@NullMarked
package dev.lockstep.cli.internal.jar.entry;

import org.jspecify.annotations.NullMarked;
