/** Uses a TLA+ module or a Java class as the sequential model for histories of clients. */
@NullMarked
package dev.lockstep.sequential.internal;

import org.jspecify.annotations.NullMarked;
