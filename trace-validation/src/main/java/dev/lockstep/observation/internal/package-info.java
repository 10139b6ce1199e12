/** The steps that a protocol leaves to implementations, as far as events show them. */
@NullMarked
package dev.lockstep.observation.internal;

import org.jspecify.annotations.NullMarked;
