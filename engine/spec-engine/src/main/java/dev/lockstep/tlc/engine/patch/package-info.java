/**
 * Patches of TLC, with one class for each fault. They are listed in docs/dev/tlc-patches.md. A
 * patch is a class with static methods, called hooks. The annotation of a hook names the methods of
 * TLC into which a call of the hook is inserted.
 *
 * <p>A method of TLC is written as {@code package.Class.name}, which matches all methods with this
 * name, or with parameter types as in {@code name(Value, int)}, which matches one. A hook takes the
 * receiver and the arguments of that method, or only as many of the leading ones as it needs.
 *
 * <p>The patches often mention that TLC represents a value lazily. TLC then stores the formula that
 * defines a function or set, instead of enumerating its entries.
 */
@NullMarked
package dev.lockstep.tlc.engine.patch;

import org.jspecify.annotations.NullMarked;
