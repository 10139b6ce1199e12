package dev.lockstep.tlc.internal.settings;

import java.util.List;

/**
 * An error in loading or evaluating a spec, in TLC's words.
 *
 * @param code the code of TLC's message
 * @param decidesExitCode whether TLC derives its exit code from {@code code}. It does so for an
 *     error in a temporal property, or in an operator that is implemented in Java
 * @param messages TLC's messages, of which the first is the main one
 * @param positions TLC's numbered list of the nested expressions that it was evaluating, or an
 *     empty string
 */
public record ErrorDescription(
    int code, boolean decidesExitCode, List<String> messages, String positions) {}
