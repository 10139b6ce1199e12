/**
 * Tells wrong values from values that a log only writes differently from the spec. This package is
 * not part of the API.
 */
@NullMarked
package dev.lockstep.validation.internal.representation;

import org.jspecify.annotations.NullMarked;
