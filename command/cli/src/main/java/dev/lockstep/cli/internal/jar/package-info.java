/** Runs the programs of {@code tla2tools.jar}, the jar that replaces the one of TLC. */
@NullMarked
package dev.lockstep.cli.internal.jar;

import org.jspecify.annotations.NullMarked;
