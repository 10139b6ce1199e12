/** What the core of a whole group shares with the class for applications. */
@NullMarked
package dev.lockstep.failure.swimmembership.internal;

import org.jspecify.annotations.NullMarked;
