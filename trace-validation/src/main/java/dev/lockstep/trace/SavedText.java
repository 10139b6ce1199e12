package dev.lockstep.trace;

import dev.lockstep.common.internal.BulkInputStream;
import dev.lockstep.common.internal.StrictGzipInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Reads text in the forms in which programs and people save it: in UTF-8 with or without a
 * byte-order mark, in UTF-16, or compressed with gzip. The form is detected from the first bytes.
 *
 * @hidden only kept for compatibility
 */
public final class SavedText {

  /** The number of leading bytes that are needed to detect the form. */
  static final int MAGIC_BYTES = 4;

  /** The names of unsupported compression formats, keyed by their magic numbers in hexadecimal. */
  private static final Map<String, String> UNSUPPORTED_FORMATS =
      Map.of(
          "504b0304", "zip",
          "28b52ffd", "zstd",
          "fd377a58", "xz",
          "425a68", "bzip2",
          "377abcaf", "7z",
          "04224d18", "lz4");

  private SavedText() {}

  /**
   * Thrown if a file is compressed in an unsupported format. The message is a complete sentence.
   *
   * @hidden only kept for compatibility
   */
  public static final class PackedException extends IOException {

    private static final long serialVersionUID = 1L;

    PackedException(String format) {
      super(
          "this file is compressed with "
              + format
              + ", and only gzip is read; unpack it first, or compress it with gzip");
    }
  }

  /**
   * Reads a whole file.
   *
   * @throws java.nio.charset.CharacterCodingException if the file is not text in one of the
   *     supported forms
   * @throws PackedException if the file is compressed in an unsupported format
   */
  public static String read(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    for (Optional<InputStream> plain =
            decodingStream(bytes, bytes.length, InputStream.nullInputStream());
        plain.isPresent();
        plain = decodingStream(bytes, bytes.length, InputStream.nullInputStream())) {
      bytes = plain.get().readAllBytes();
    }
    String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    int start = 0;
    // A tool that converts a text with a byte-order mark may add a second mark.
    while (text.startsWith("\uFEFF", start)) {
      start++;
    }
    return text.substring(start);
  }

  /**
   * Returns a stream that decompresses the content or converts it to UTF-8, or empty if neither is
   * needed.
   *
   * @param head the first bytes of the content, of which there are {@code length}
   * @param rest the remaining content
   */
  static Optional<InputStream> decodingStream(byte[] head, int length, InputStream rest)
      throws IOException {
    if (length >= 2 && (head[0] & 0xff) == 0x1f && (head[1] & 0xff) == 0x8b) {
      return Optional.of(
          new StrictGzipInputStream(
              new PrefixedStream(head, length, rest), /* allowsGaps= */ true));
    }
    String start = HexFormat.of().formatHex(head, 0, Math.min(length, MAGIC_BYTES));
    for (Map.Entry<String, String> format : UNSUPPORTED_FORMATS.entrySet()) {
      if (start.startsWith(format.getKey())) {
        throw new PackedException(format.getValue());
      }
    }
    return detectUtf16(head, length)
        .map(
            charset ->
                new Utf8EncodingStream(
                    new InputStreamReader(new PrefixedStream(head, length, rest), charset)));
  }

  /** Returns the byte order of UTF-16 if the content appears to be in that encoding. */
  private static Optional<Charset> detectUtf16(byte[] head, int length) {
    if (length < 2) {
      return Optional.empty();
    }
    int first = ((head[0] & 0xff) << 8) | (head[1] & 0xff);
    boolean marked = first == 0xfeff || first == 0xfffe;
    boolean half = (head[0] == 0) != (head[1] == 0);
    if (!marked && !half) {
      return Optional.empty();
    }
    // Two more zero bytes indicate UTF-32, whose little-endian mark begins like that of UTF-16.
    boolean four = length >= MAGIC_BYTES && head[2] == 0 && head[3] == 0;
    if (four) {
      return Optional.empty();
    }
    boolean big = first == 0xfeff || (!marked && head[0] == 0);
    return Optional.of(big ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
  }

  /**
   * A stream of the bytes that were already read, followed by the rest. It never blocks while it
   * has bytes to return.
   */
  private static final class PrefixedStream extends BulkInputStream {
    private final InputStream head;
    private final InputStream rest;

    PrefixedStream(byte[] head, int length, InputStream rest) {
      this.head = new ByteArrayInputStream(head.clone(), 0, length);
      this.rest = rest;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      return head.available() > 0
          ? head.read(buffer, offset, length)
          : rest.read(buffer, offset, length);
    }

    @Override
    public int available() throws IOException {
      return head.available() + rest.available();
    }

    @Override
    public void close() throws IOException {
      rest.close();
    }
  }

  /** A stream that encodes the characters of a reader as UTF-8. */
  private static final class Utf8EncodingStream extends BulkInputStream {
    private final Reader characters;
    private final char[] buffer = new char[1 << 13];
    private int kept;
    private InputStream bytes = InputStream.nullInputStream();

    Utf8EncodingStream(Reader characters) {
      this.characters = characters;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      return fill() ? bytes.read(target, offset, length) : -1;
    }

    @Override
    public int available() throws IOException {
      int left = bytes.available();
      return left > 0 || !characters.ready() ? left : 1;
    }

    private boolean fill() throws IOException {
      while (bytes.available() == 0) {
        int read = characters.read(buffer, kept, buffer.length - kept);
        int length = kept + Math.max(0, read);
        if (length == 0) {
          return false;
        }
        // Keep a trailing high surrogate, so that both halves of the pair are encoded together.
        kept = read > 0 && Character.isHighSurrogate(buffer[length - 1]) ? 1 : 0;
        String text = new String(buffer, 0, length - kept);
        bytes = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        buffer[0] = buffer[length - 1];
      }
      return true;
    }

    @Override
    public void close() throws IOException {
      characters.close();
    }
  }
}
