/**
 * Implements the comparison of code and spec, with its checkpoints and texts, and loads the
 * catalog's models and bindings for it.
 */
@NullMarked
package dev.lockstep.harness.internal;

import org.jspecify.annotations.NullMarked;
