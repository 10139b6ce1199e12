/** Drives along paths that cover the state graph of a model. */
@NullMarked
package dev.lockstep.driver.internal.cover;

import org.jspecify.annotations.NullMarked;
