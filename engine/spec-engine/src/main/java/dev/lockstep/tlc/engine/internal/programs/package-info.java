/** The parser, the XML exporter and the PlusCal translator, with the command lines of TLC 1.8. */
@NullMarked
package dev.lockstep.tlc.engine.internal.programs;

import org.jspecify.annotations.NullMarked;
