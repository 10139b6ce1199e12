/** The code under test, as a driver in this JVM or as a command that speaks the line protocol. */
@NullMarked
package dev.lockstep.driver.internal.code;

import org.jspecify.annotations.NullMarked;
