package dev.lockstep.raft.internal.io;

/**
 * Frames in both directions. What arrives is a prefix of what was sent. Used on the loop only, and
 * compared by identity.
 */
public interface Connection {

  /** Sends a frame, which nobody changes afterwards. Does nothing on a closed connection. */
  void send(byte[] frame);

  /** Returns how many bytes of sent frames are still in this process. */
  long queuedBytes();

  /** Closes it, if it is open. Frames that are still queued may be lost. */
  void close();
}
