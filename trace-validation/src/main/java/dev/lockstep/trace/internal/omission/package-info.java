/** Lets a log tell the search which omissions it has reported. This package is no API. */
@NullMarked
package dev.lockstep.trace.internal.omission;

import org.jspecify.annotations.NullMarked;
