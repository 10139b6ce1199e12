package dev.lockstep.cluster.internal.protocol;

import dev.lockstep.history.Outcome;
import java.util.Optional;

/**
 * A client's request with its first reply, even one that came after the timeout.
 *
 * @param request from a client, whose calls never overlap, to a node
 * @param reply empty if there was none
 * @param isFinal whether it was sent after the recovery
 */
public record Call(Message request, Optional<Message> reply, boolean isFinal) {

  /** Returns what the reply says about the effect of the request. */
  public Outcome outcome() {
    if (reply.isEmpty()) {
      return Outcome.PENDING;
    }
    if (!reply.get().isError()) {
      return Outcome.OK;
    }
    return ErrorCode.of(reply.get().body()).filter(ErrorCode::isDefinite).isPresent()
        ? Outcome.FAILED
        : Outcome.PENDING;
  }
}
