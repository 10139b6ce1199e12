/** Text for people: lines, tables, colours, and the formats of numbers and times. */
@NullMarked
package dev.lockstep.common.internal.text;

import org.jspecify.annotations.NullMarked;
