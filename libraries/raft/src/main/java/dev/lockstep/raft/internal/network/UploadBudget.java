package dev.lockstep.raft.internal.network;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Bounds the memory of the frames that clients have begun to send and have not finished. When the
 * limit is exceeded, connections are closed, and their clients send the requests again. Stalled
 * uploads are closed first, and then the newest ones, so that the oldest active upload always
 * finishes. This class is used only on the event loop.
 */
final class UploadBudget {

  static final long MAX_BYTES = 32 << 20;

  /** A buffer of up to this size is not counted, so small requests always get through. */
  static final int FREE_BYTES = 8 << 10;

  private static final int STALLED_TICKS = 2;
  private static final int MAX_AGE_TICKS = 10;

  private static final class Upload {
    int bytes;
    int idleTicks;
    int ageTicks;
  }

  private final SequencedMap<NettyConnection, Upload> oldestFirst = new LinkedHashMap<>();
  private long bytes;

  /** Records that data has arrived for an unfinished frame whose buffer has the given size. */
  void onProgress(NettyConnection connection, int bufferBytes) {
    if (bufferBytes <= FREE_BYTES) {
      return;
    }
    Upload upload = oldestFirst.computeIfAbsent(connection, key -> new Upload());
    bytes += bufferBytes - upload.bytes;
    upload.bytes = bufferBytes;
    upload.idleTicks = 0;
    while (bytes > MAX_BYTES) {
      NettyConnection victim = chooseVictim();
      release(victim);
      victim.reject("unfinished requests take more than " + (MAX_BYTES >> 20) + " MiB");
    }
  }

  /** Records that a connection has finished its frame, or was closed. */
  void release(NettyConnection connection) {
    Upload upload = oldestFirst.remove(connection);
    if (upload != null) {
      bytes -= upload.bytes;
    }
  }

  /** Advances the time by one second. */
  void tick() {
    for (Upload upload : oldestFirst.values()) {
      upload.idleTicks++;
      upload.ageTicks++;
    }
  }

  private NettyConnection chooseVictim() {
    for (Map.Entry<NettyConnection, Upload> each : oldestFirst.entrySet()) {
      if (each.getValue().idleTicks >= STALLED_TICKS || each.getValue().ageTicks > MAX_AGE_TICKS) {
        return each.getKey();
      }
    }
    return oldestFirst.lastEntry().getKey();
  }
}
