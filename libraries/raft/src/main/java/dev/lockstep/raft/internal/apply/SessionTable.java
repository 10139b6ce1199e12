package dev.lockstep.raft.internal.apply;

import dev.lockstep.raft.internal.wire.WireDecoder;
import dev.lockstep.raft.internal.wire.WireEncoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of all clients, which are part of the replicated state. The least recently used
 * sessions expire when there are too many sessions, or when their cached results take too much
 * memory. Expiry depends only on the log and never on a clock, so all replicas agree on it.
 *
 * @see "D. Ongaro: Consensus: Bridging Theory and Practice, 2014, section 6.3"
 */
final class SessionTable {

  private static final long MAX_BYTES = 4 * ClientSession.MAX_BYTES;
  private static final int VERSION = 1;
  private static final long MAX_ID_INCREMENT = (1 << 24) - 3;

  private final int maxSessions;
  private final LinkedHashMap<Long, ClientSession> byLastUse = new LinkedHashMap<>();
  private long lastSessionId;
  private long bytes;

  SessionTable(long base, int maxSessions) {
    this.lastSessionId = base;
    this.maxSessions = maxSessions;
  }

  /**
   * Opens a session and returns its id. No id is assigned twice.
   *
   * @param nonce a number from the client that affects the id. Without it, a cluster that was
   *     restored from a backup would assign ids again that running clients still use
   */
  long open(long nonce) {
    lastSessionId += 1 + nonce % MAX_ID_INCREMENT;
    put(lastSessionId, new ClientSession());
    return lastSessionId;
  }

  /**
   * Removes a session from the table so that the caller can change it. Returns null if the session
   * has expired.
   */
  @Nullable ClientSession take(long id) {
    ClientSession session = byLastUse.remove(id);
    if (session != null) {
      bytes -= session.bytes();
    }
    return session;
  }

  /** Inserts a session as the most recently used one, and evicts others if a limit is exceeded. */
  void put(long id, ClientSession session) {
    byLastUse.put(id, session);
    bytes += session.bytes();
    while (byLastUse.size() > maxSessions || bytes > MAX_BYTES) {
      bytes -= byLastUse.pollFirstEntry().getValue().bytes();
    }
  }

  void reset(long base) {
    byLastUse.clear();
    bytes = 0;
    lastSessionId = base;
  }

  InternalStateMachine.Snapshot snapshot() {
    List<byte[]> parts = new ArrayList<>();
    parts.add(
        new WireEncoder().tag(VERSION).number(lastSessionId).count(byLastUse.size()).toBytes());
    byLastUse.forEach(
        (id, session) -> {
          WireEncoder content = new WireEncoder();
          session.write(content);
          parts.add(new WireEncoder().number(id).bytes(content.toBytes()).toBytes());
        });
    return out -> {
      for (byte[] part : parts) {
        out.write(part);
      }
    };
  }

  void restore(int version, DataInputStream in) throws IOException {
    if (version != VERSION) {
      throw new IOException(
          "the snapshot has sessions of version " + version + ": use a newer lockstep-raft");
    }
    reset(in.readLong());
    for (int left = in.readInt(); left > 0; left--) {
      put(in.readLong(), WireDecoder.decode(in.readNBytes(in.readInt()), ClientSession::read));
    }
  }
}
