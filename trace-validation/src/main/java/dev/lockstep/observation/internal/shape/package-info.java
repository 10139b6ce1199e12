/** Finds in the text of a spec which values its actions can assign, however late in a behaviour. */
@NullMarked
package dev.lockstep.observation.internal.shape;

import org.jspecify.annotations.NullMarked;
