/**
 * TLC's command line: its options, messages and exit codes, on top of Lockstep's model checker.
 * Start with {@link dev.lockstep.cli.internal.tlc.TlcMain}. Only {@code TlcCommand} uses picocli,
 * so that a check starts quickly.
 */
@NullMarked
package dev.lockstep.cli.internal.tlc;

import org.jspecify.annotations.NullMarked;
