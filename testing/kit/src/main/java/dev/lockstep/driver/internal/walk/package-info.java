/** Drives along random walks or given steps. */
@NullMarked
package dev.lockstep.driver.internal.walk;

import org.jspecify.annotations.NullMarked;
