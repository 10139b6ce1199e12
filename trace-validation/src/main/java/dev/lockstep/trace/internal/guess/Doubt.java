package dev.lockstep.trace.internal.guess;

import dev.lockstep.trace.Origin;

/**
 * A guess of a reader. A violation at or after its line may be due to the guess.
 *
 * @param reason what was guessed, and what to do about it
 */
public record Doubt(Origin origin, String reason) {

  /** Returns the reason for an inconclusive verdict; {@code withFile} also names the file. */
  public String sentence(boolean withFile) {
    return "the result depends on line "
        + origin.line()
        + (withFile ? " of " + origin.file() : "")
        + ": "
        + reason;
  }
}
