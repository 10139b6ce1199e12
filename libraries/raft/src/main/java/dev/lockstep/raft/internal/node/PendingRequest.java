package dev.lockstep.raft.internal.node;

import dev.lockstep.raft.internal.wire.CallResult;
import dev.lockstep.raft.internal.wire.ClientFrame;
import dev.lockstep.raft.internal.wire.ClientOperation;
import java.util.List;

/**
 * A validated client request that is waiting to be processed. The request is kept as an encoded
 * frame, so that its memory use is known.
 */
@SuppressWarnings("ArrayRecordComponent") // The array is never changed or compared.
record PendingRequest(
    ClientConnection caller, ClientOperation operation, byte[] frame, long arrivalNanos) {

  static long size(List<PendingRequest> requests) {
    long size = 0;
    for (PendingRequest request : requests) {
      size += request.size();
    }
    return size;
  }

  /** Returns the approximate memory use of the request, in bytes. */
  int size() {
    return frame.length + 48;
  }

  ClientFrame.Request request() {
    return (ClientFrame.Request) ClientFrame.decode(frame);
  }

  /** Tells the client to send the request again later. */
  void decline() {
    caller.send(new ClientFrame.Retry(request().id()));
    if (!operation.isAdministrative()) {
      caller.onRequestEnded();
    }
  }

  void reply(CallResult result) {
    caller.send(new ClientFrame.Reply(request().id(), 0, List.of(result)));
  }
}
