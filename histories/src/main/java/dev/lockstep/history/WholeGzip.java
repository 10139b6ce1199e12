package dev.lockstep.history;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Unpacks gzip, and fails if the file does not end with what was unpacked last. The JDK ends
 * without a word before anything that is no whole header, such as lines that were appended.
 */
final class WholeGzip extends GZIPInputStream {

  private final Tail tail;

  WholeGzip(InputStream input, int bufferBytes) throws IOException {
    this(new Tail(input), bufferBytes);
  }

  private WholeGzip(Tail tail, int bufferBytes) throws IOException {
    super(tail, bufferBytes);
    this.tail = tail;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    int count = super.read(target, offset, length);
    if (count < 0) {
      tail.transferTo(OutputStream.nullOutputStream());
      if (!tail.isSize((int) inf.getBytesWritten())) {
        throw new ZipException("something that is not compressed, or was cut off, is at its end");
      }
    }
    return count;
  }

  /** Remembers how the file ends, before the zeros that may pad it. */
  private static final class Tail extends FilterInputStream {

    private int recent;
    private int beforeZeros;

    Tail(InputStream input) {
      super(input);
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int count = in.read(target, offset, length);
      for (int at = offset; at < offset + count; at++) {
        recent = (recent >>> Byte.SIZE) | (target[at] << (Integer.SIZE - Byte.SIZE));
        beforeZeros = target[at] == 0 ? beforeZeros : recent;
      }
      return count;
    }

    /** A member ends with its size in four bytes, the least one first. */
    boolean isSize(int size) {
      int zeros = Integer.numberOfLeadingZeros(size) / Byte.SIZE * Byte.SIZE;
      return size == 0
          ? recent == 0
          : beforeZeros >>> zeros == size && Integer.numberOfLeadingZeros(recent) >= zeros;
    }

    /** The JDK looks for a further member only if a pipe says that it has one. */
    @Override
    public int available() {
      return 1;
    }
  }
}
