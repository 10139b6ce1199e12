/** Functions that behave the same with every Jackson from 2.13 on, as users choose its version. */
@NullMarked
package dev.lockstep.common.internal.json;

import org.jspecify.annotations.NullMarked;
