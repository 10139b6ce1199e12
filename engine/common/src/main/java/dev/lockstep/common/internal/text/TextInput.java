package dev.lockstep.common.internal.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Turns bytes into text. The encoding is that of the byte-order mark, or else UTF-8. It is never
 * guessed, because a wrong guess could make two strings equal.
 */
public final class TextInput {

  /** The number of leading bytes that show the encoding and the compression. */
  public static final int MAGIC_BYTES = 4;

  /** The number that {@link #decode} adds to an invalid byte to get its character. */
  public static final int INVALID_BYTE_OFFSET = 0xF700;

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The encodings that need a mark. That of UTF-32LE begins with that of UTF-16LE. */
  private static final List<Charset> MARKED = List.of(UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

  /** The names of unsupported compression formats, keyed by their magic numbers in hexadecimal. */
  private static final Map<String, String> UNSUPPORTED_FORMATS =
      Map.of(
          "504b0304", "zip",
          "28b52ffd", "zstd",
          "fd377a58", "xz",
          "425a68", "bzip2",
          "377abcaf", "7z",
          "04224d18", "lz4");

  private TextInput() {}

  /** Thrown if a file has an encoding or a compression that cannot be read. */
  public static final class UnsupportedFormException extends IOException {
    private static final long serialVersionUID = 1L;

    UnsupportedFormException(String message) {
      super(message);
    }
  }

  /**
   * Returns the encoding of a text that begins with these bytes.
   *
   * @throws UnsupportedFormException if just one of the first two bytes is zero, which no text in
   *     UTF-8 has
   */
  public static Charset charsetOf(byte[] start) throws UnsupportedFormException {
    for (Charset charset : MARKED) {
      byte[] mark = BYTE_ORDER_MARK.getBytes(charset);
      if (Arrays.equals(start, 0, Math.min(start.length, mark.length), mark, 0, mark.length)) {
        return charset;
      }
    }
    if (start.length >= 2 && (start[0] == 0) != (start[1] == 0)) {
      throw new UnsupportedFormException(
          "this file begins like UTF-16 or UTF-32, but has no byte-order mark; save it as UTF-8, or"
              + " with a mark");
    }
    return UTF_8;
  }

  /**
   * A text without its byte-order mark.
   *
   * @param invalid the indices of the characters that stand for invalid bytes
   */
  public record Decoded(String text, BitSet invalid) {}

  /**
   * Returns the text without its byte-order mark. Each invalid byte becomes a character for private
   * use, so that different bytes stay different. Wherever such bytes matter, the caller must reject
   * them by means of {@link #decodeWithErrors}.
   */
  public static String decode(byte[] bytes) throws UnsupportedFormException {
    return decodeWithErrors(bytes).text();
  }

  /** Returns the result of {@link #decode}, with the places of the invalid bytes. */
  public static Decoded decodeWithErrors(byte[] bytes) throws UnsupportedFormException {
    CharsetDecoder decoder = charsetOf(bytes).newDecoder();
    ByteBuffer unread = ByteBuffer.wrap(bytes);
    CharBuffer text = CharBuffer.allocate(bytes.length);
    BitSet invalid = new BitSet();
    CoderResult result = decoder.decode(unread, text, /* endOfInput= */ true);
    while (result.isError()) {
      for (int i = 0; i < result.length(); i++) {
        invalid.set(text.position());
        text.put((char) (INVALID_BYTE_OFFSET + Byte.toUnsignedInt(unread.get())));
      }
      result = decoder.decode(unread, text, /* endOfInput= */ true);
    }
    int end = text.position();
    String unmarked = withoutMarks(text.flip().toString());
    return new Decoded(unmarked, invalid.get(end - unmarked.length(), end));
  }

  /**
   * Reads a whole file, which may be compressed with gzip.
   *
   * @throws java.nio.charset.CharacterCodingException if it has invalid bytes
   */
  public static String read(Path file) throws IOException {
    try (InputStream input = Files.newInputStream(file);
        InputStream utf8 = toUtf8(input, /* allowsGaps= */ true)) {
      return withoutMarks(
          UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8.readAllBytes())).toString());
    }
  }

  /**
   * Returns a text in UTF-8, with its byte-order mark, after unpacking it if it is compressed with
   * gzip. Invalid bytes of any encoding are invalid in the result. Reading throws an {@link
   * java.io.EOFException} if the compressed data or a character of a marked encoding is cut off.
   *
   * @param allowsGaps whether zero bytes may stand between two members of a gzip file
   */
  public static InputStream toUtf8(InputStream input, boolean allowsGaps) throws IOException {
    byte[] head = input.readNBytes(MAGIC_BYTES);
    Optional<InputStream> plainer = unwrap(head, head.length, input, allowsGaps);
    return plainer.isPresent()
        ? toUtf8(plainer.get(), allowsGaps)
        : new PrefixedStream(head, head.length, input);
  }

  /**
   * Takes one step of {@link #toUtf8}, for a caller that must not wait for more bytes than it has.
   * Returns empty if the content is already UTF-8.
   *
   * @param head the first bytes of the content, of which there are {@code length}
   * @param rest the remaining content
   */
  public static Optional<InputStream> unwrap(
      byte[] head, int length, InputStream rest, boolean allowsGaps)
      throws UnsupportedFormException {
    byte[] start = Arrays.copyOf(head, Math.min(length, MAGIC_BYTES));
    String magic = HexFormat.of().formatHex(start);
    if (magic.startsWith("1f8b")) {
      return Optional.of(
          new StrictGzipInputStream(new PrefixedStream(head, length, rest), allowsGaps));
    }
    for (Map.Entry<String, String> format : UNSUPPORTED_FORMATS.entrySet()) {
      if (magic.startsWith(format.getKey())) {
        throw new UnsupportedFormException(
            "this file is compressed with "
                + format.getValue()
                + ", and only gzip is read; unpack it first, or compress it with gzip");
      }
    }
    Charset charset = charsetOf(start);
    return charset.equals(UTF_8)
        ? Optional.empty()
        : Optional.of(new Utf8ConvertingStream(new PrefixedStream(head, length, rest), charset));
  }

  /**
   * Returns a stream of UTF-8 without the byte-order marks at the start of its lines. A file that
   * was joined from several files may have one for each part.
   */
  public static InputStream withoutMarks(InputStream utf8) {
    return new UnmarkedStream(utf8);
  }

  /** A tool that converts a text with a byte-order mark may add a second mark. */
  private static String withoutMarks(String text) {
    int start = 0;
    while (text.startsWith(BYTE_ORDER_MARK, start)) {
      start++;
    }
    return text.substring(start);
  }
}
