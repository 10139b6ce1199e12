/** The figures, the warnings and the text of a drive. */
@NullMarked
package dev.lockstep.driver.internal.summary;

import org.jspecify.annotations.NullMarked;
