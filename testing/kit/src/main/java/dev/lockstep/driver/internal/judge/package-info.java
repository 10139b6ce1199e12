/** The comparison of the code's answers with the spec, which every kind of drive shares. */
@NullMarked
package dev.lockstep.driver.internal.judge;

import org.jspecify.annotations.NullMarked;
