/** A plain Java class as the sequential specification of a driver's calls. */
@NullMarked
package dev.lockstep.calls.internal.model;

import org.jspecify.annotations.NullMarked;
