/** Facts about a log that its operations do not show, such as damage or an ambiguous order. */
@NullMarked
package dev.lockstep.history.internal;

import org.jspecify.annotations.NullMarked;
