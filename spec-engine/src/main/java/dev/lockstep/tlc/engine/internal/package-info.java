/** What the packages of the bridge to TLC share. It is no API. */
@NullMarked
package dev.lockstep.tlc.engine.internal;

import org.jspecify.annotations.NullMarked;
