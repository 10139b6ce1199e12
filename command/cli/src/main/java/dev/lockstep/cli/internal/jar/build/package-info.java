/** Writes {@code tla2tools.jar} during the build. */
@NullMarked
package dev.lockstep.cli.internal.jar.build;

import org.jspecify.annotations.NullMarked;
