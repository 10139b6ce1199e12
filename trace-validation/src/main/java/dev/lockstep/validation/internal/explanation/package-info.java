/** Explains why the spec does not allow an event. This package is not part of the API. */
@NullMarked
package dev.lockstep.validation.internal.explanation;

import org.jspecify.annotations.NullMarked;
