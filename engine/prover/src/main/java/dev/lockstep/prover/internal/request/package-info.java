/** The entry point of the prover: a request, and a result with its verdict, text and JSON. */
@NullMarked
package dev.lockstep.prover.internal.request;

import org.jspecify.annotations.NullMarked;
