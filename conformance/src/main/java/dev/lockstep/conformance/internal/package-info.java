/** What the bindings of several chapters share. Not part of the API. */
@NullMarked
package dev.lockstep.conformance.internal;

import org.jspecify.annotations.NullMarked;
