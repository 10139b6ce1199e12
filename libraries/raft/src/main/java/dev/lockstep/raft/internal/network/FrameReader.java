package dev.lockstep.raft.internal.network;

import dev.lockstep.raft.internal.io.FrameTransport;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Splits a byte stream into frames of the form {@code length:4 checksum:4 bytes}. Bytes are read
 * directly into the frame's array, so a large frame takes no direct memory. The array grows as the
 * bytes arrive, so a header alone cannot reserve memory.
 */
final class FrameReader {

  static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** The length field of a keep-alive, which is a header without a body. */
  static final int KEEP_ALIVE = -1;

  private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
  private @Nullable ByteBuffer body;
  private boolean isFirstFrame = true;

  /**
   * Returns the CRC-32C of a frame. TCP's own checksum misses some errors, which would then stay in
   * the Raft log forever.
   */
  static int checksum(byte[] frame) {
    CRC32C crc = new CRC32C();
    crc.update(frame);
    return (int) crc.getValue();
  }

  /** Returns the next frame, or null if the input ends before the frame is complete. */
  byte @Nullable [] next(ByteBuf in) throws IOException {
    while (body == null) {
      if (!fill(header, in)) {
        return null;
      }
      int announced = header.clear().getInt(0);
      if (announced != KEEP_ALIVE || isFirstFrame) {
        checkLength(announced);
        body = ByteBuffer.allocate(Math.min(announced, in.readableBytes()));
      }
    }
    int length = header.getInt(0);
    int needed = Math.min(length, body.position() + in.readableBytes());
    if (needed > body.capacity()) {
      int capacity = Math.min(length, Math.max(needed, 2 * body.capacity()));
      body = ByteBuffer.wrap(Arrays.copyOf(body.array(), capacity)).position(body.position());
    }
    if (!fill(body, in) || body.position() < length) {
      return null;
    }
    byte[] frame = body.array();
    if (checksum(frame) != header.getInt(Integer.BYTES)) {
      throw new IOException(
          isFirstFrame ? Handshake.WRONG_PROTOCOL_MESSAGE : "a frame has a wrong checksum");
    }
    body = null;
    isFirstFrame = false;
    return frame;
  }

  /** Returns the number of bytes that have arrived of the unfinished frame. */
  int partialBytes() {
    return body == null ? 0 : body.position();
  }

  /** Returns the memory that the unfinished frame occupies. */
  int bufferBytes() {
    return body == null ? 0 : body.capacity();
  }

  /** Discards the unfinished frame. The reader must not be used afterwards. */
  void discard() {
    body = null;
  }

  private void checkLength(int length) throws IOException {
    long bytes = Integer.toUnsignedLong(length);
    if (isFirstFrame && bytes > Handshake.MAX_BYTES) {
      throw new IOException(Handshake.WRONG_PROTOCOL_MESSAGE);
    }
    if (bytes > FrameTransport.MAX_FRAME_BYTES) {
      throw new IOException(tooLargeMessage(bytes));
    }
  }

  static String tooLargeMessage(long bytes) {
    return "a frame has at most "
        + FrameTransport.MAX_FRAME_BYTES
        + " bytes, but this one has "
        + bytes;
  }

  private static boolean fill(ByteBuffer target, ByteBuf in) {
    int count = Math.min(target.remaining(), in.readableBytes());
    in.readBytes(target.array(), target.arrayOffset() + target.position(), count);
    return !target.position(target.position() + count).hasRemaining();
  }
}
