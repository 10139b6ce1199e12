/** The request and the result of a drive, which the command and the JUnit extension share. */
@NullMarked
package dev.lockstep.driver.internal.run;

import org.jspecify.annotations.NullMarked;
