/**
 * Java implementations of the operators in Lockstep's modules, and of the operators through which a
 * spec talks to the model checker. They work on TLC's values, and both engines call them.
 */
@NullMarked
package dev.lockstep.tlc.engine.internal.operators;

import org.jspecify.annotations.NullMarked;
