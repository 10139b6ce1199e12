/** The codes of the reasons and warnings of a drive. */
@NullMarked
package dev.lockstep.driver.internal;

import org.jspecify.annotations.NullMarked;
