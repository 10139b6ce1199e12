package dev.lockstep.scheduler.internal.run;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Copies values between a JVM and the child that it has started, and between class loaders. */
public final class Serialization {
  /** Precedes each message, because the JVM and native code may write to the same pipe. */
  private static final long MARKER = 0xF14C6F636B73F2F3L;

  private Serialization() {}

  // The scheduler's JVM only interprets synchronised methods, so these two streams have none.

  @SuppressWarnings("UnsynchronizedOverridesSynchronized")
  private static final class Sink extends ByteArrayOutputStream {
    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (count + length > buf.length) {
        buf = Arrays.copyOf(buf, Math.max(count + length, 2 * count));
      }
      System.arraycopy(bytes, offset, buf, count, length);
      count += length;
    }
  }

  @SuppressWarnings("UnsynchronizedOverridesSynchronized")
  private static final class Source extends ByteArrayInputStream {
    Source(byte[] bytes) {
      super(bytes);
    }

    @Override
    public int read() {
      return pos < count ? buf[pos++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) {
      int copied = Math.min(length, count - pos);
      System.arraycopy(buf, pos, bytes, offset, copied);
      pos += copied;
      return copied == 0 && length > 0 ? -1 : copied;
    }
  }

  public static byte[] write(Serializable value) {
    var bytes = new Sink();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static Serializable read(byte[] bytes, ClassLoader loader) {
    try (var in =
        new ObjectInputStream(new Source(bytes)) {
          @Override
          protected ObjectStreamClass readClassDescriptor()
              throws IOException, ClassNotFoundException {
            // The scheduler's rewriting changes a class's default serialVersionUID, but no field.
            ObjectStreamClass sent = super.readClassDescriptor();
            ObjectStreamClass own = ObjectStreamClass.lookup(resolveClass(sent));
            return own == null || own.getSerialVersionUID() == sent.getSerialVersionUID()
                ? sent
                : own;
          }

          @Override
          protected Class<?> resolveClass(ObjectStreamClass type)
              throws IOException, ClassNotFoundException {
            try {
              return Class.forName(type.getName(), false, loader);
            } catch (ClassNotFoundException e) {
              return super.resolveClass(type);
            }
          }
        }) {
      return (Serializable) in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw new IllegalStateException(
          "A value could not be copied to or from the scheduler: " + e, e);
    }
  }

  /** Writes one message to a pipe. */
  public static void send(OutputStream pipe, Serializable message) throws IOException {
    byte[] bytes = write(message);
    pipe.write(
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES + bytes.length)
            .putLong(MARKER)
            .putInt(bytes.length)
            .put(bytes)
            .array());
    pipe.flush();
  }

  /** Reads the next message from a pipe, and copies the bytes before it to {@code skipped}. */
  public static Serializable receive(InputStream pipe, ClassLoader loader, OutputStream skipped)
      throws IOException {
    var in = new DataInputStream(pipe);
    for (long last = 0; last != MARKER; ) {
      int next = in.readUnsignedByte();
      skipped.write(next);
      last = (last << 8) | next;
    }
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return read(bytes, loader);
  }
}
