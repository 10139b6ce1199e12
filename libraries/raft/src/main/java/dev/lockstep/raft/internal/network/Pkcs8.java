package dev.lockstep.raft.internal.network;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.util.Base64;
import java.util.stream.Stream;

/** Wraps a private key in PKCS #8 (RFC 5208), which is the format that the JDK reads. */
final class Pkcs8 {

  private static final int INTEGER = 0x02;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;

  /** The flag of a DER length whose first byte counts the bytes that follow. */
  private static final int LONG_FORM = 0x80;

  private Pkcs8() {}

  /**
   * Returns the PEM text of an RSA key in PKCS #1 or an EC key in SEC 1. PKCS #8 adds only the
   * algorithm and the curve, which are the first element of the encoded public key.
   */
  static String wrap(byte[] key, PublicKey publicKey) {
    ByteBuffer in = ByteBuffer.wrap(publicKey.getEncoded());
    readHeader(in);
    byte[] algorithm = new byte[readHeader(in)];
    in.get(algorithm);
    byte[] wrapped =
        element(
            SEQUENCE,
            element(INTEGER, new byte[1]),
            element(SEQUENCE, algorithm),
            element(OCTET_STRING, key));
    return "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder().encodeToString(wrapped)
        + "\n-----END PRIVATE KEY-----\n";
  }

  /** Skips the tag and the length of a DER element, and returns the length. */
  private static int readHeader(ByteBuffer in) {
    int first = in.getShort() & 0xff;
    if (first < LONG_FORM) {
      return first;
    }
    int length = 0;
    for (int i = LONG_FORM; i < first; i++) {
      length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
    }
    return length;
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    int count = Math.max(1, Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE);
    if (length >= LONG_FORM) {
      out.write(LONG_FORM + count);
    }
    out.write(
        ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), Integer.BYTES - count, count);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
