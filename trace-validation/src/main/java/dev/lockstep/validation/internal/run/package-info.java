/**
 * Validates one run of a log, and decides its verdict and its warnings. This package is not part of
 * the API.
 */
@NullMarked
package dev.lockstep.validation.internal.run;

import org.jspecify.annotations.NullMarked;
