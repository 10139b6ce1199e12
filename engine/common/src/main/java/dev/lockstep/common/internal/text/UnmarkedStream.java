package dev.lockstep.common.internal.text;

import dev.lockstep.common.internal.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;

/** A stream of UTF-8 without the byte-order marks at the start of its lines. */
final class UnmarkedStream extends BulkInputStream {

  private static final byte[] MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private final PushbackInputStream input;
  private boolean isAtLineStart = true;

  UnmarkedStream(InputStream utf8) {
    input = new PushbackInputStream(utf8, MARK.length);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int kept = offset;
    while (kept == offset && length > 0) {
      int count = input.read(bytes, offset, length);
      if (count < 0) {
        return -1;
      }
      for (int at = offset, end = offset + count; at < end; at++) {
        if (isAtLineStart && bytes[at] == MARK[0] && completeMark(bytes, at, end)) {
          at += MARK.length - 1;
        } else {
          isAtLineStart = bytes[at] == '\n';
          bytes[kept++] = bytes[at];
        }
      }
    }
    return kept - offset;
  }

  /** Returns whether a mark begins at {@code at}. If so, consumes its bytes beyond {@code end}. */
  private boolean completeMark(byte[] bytes, int at, int end) throws IOException {
    int inside = Math.min(MARK.length, end - at);
    byte[] beyond = input.readNBytes(MARK.length - inside);
    if (Arrays.equals(bytes, at, at + inside, MARK, 0, inside)
        && Arrays.equals(beyond, 0, beyond.length, MARK, inside, MARK.length)) {
      return true;
    }
    input.unread(beyond);
    return false;
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}
