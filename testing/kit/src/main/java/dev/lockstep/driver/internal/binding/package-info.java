/** Decides under which names, and with which arguments, the code is asked for a spec's steps. */
@NullMarked
package dev.lockstep.driver.internal.binding;

import org.jspecify.annotations.NullMarked;
