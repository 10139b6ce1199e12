/**
 * Keeps the file of an embedded H2 database consistent and small. The library does not depend on
 * H2, so this package calls it by reflection.
 */
@NullMarked
package dev.lockstep.durable.jdbc.internal.h2;

import org.jspecify.annotations.NullMarked;
