/**
 * Describes the calls of a driver independently of the kind of spec, and judges histories of such
 * calls. Races and the test bed share it.
 */
@NullMarked
package dev.lockstep.calls.internal;

import org.jspecify.annotations.NullMarked;
