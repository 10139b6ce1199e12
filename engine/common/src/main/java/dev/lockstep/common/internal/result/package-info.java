/** The parts that the results of all checks share: the verdict, its reason and the warnings. */
@NullMarked
package dev.lockstep.common.internal.result;

import org.jspecify.annotations.NullMarked;
