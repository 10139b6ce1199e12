/**
 * Checks the events of a run and notes its gaps while the search reads them. This package is not
 * part of the API.
 */
@NullMarked
package dev.lockstep.validation.internal.source;

import org.jspecify.annotations.NullMarked;
