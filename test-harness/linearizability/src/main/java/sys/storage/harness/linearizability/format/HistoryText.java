package sys.storage.harness.linearizability.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decodes the bytes of a history file, in any history format. Accepts UTF-8, and UTF-16 as Windows
 * saves it, with or without a byte-order mark. Accepts the line endings of any operating system.
 * The result has no byte-order mark, and its lines end in {@code \n}.
 */
public final class HistoryText {

  /** What {@link String} substitutes for malformed bytes. Valid text may contain it too. */
  private static final char REPLACED = '\ufffd';

  private HistoryText() {}

  /**
   * Reads and decodes a file.
   *
   * @throws FormatException if the encoding is invalid. The message locates the first invalid byte
   * @throws IOException if the file cannot be read
   */
  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /**
   * Reads and decodes a stream.
   *
   * @param in the stream, which is read to its end and left open
   * @throws FormatException if the encoding is invalid. The message locates the first invalid byte
   * @throws IOException if the stream cannot be read
   */
  public static String read(InputStream in) throws IOException {
    return decode(in.readAllBytes());
  }

  /**
   * Decodes the bytes of a history.
   *
   * @throws FormatException if the encoding is invalid. The message locates the first invalid byte
   */
  public static String decode(byte[] bytes) {
    Charset charset = charset(bytes);
    String text = new String(bytes, charset);
    if (text.indexOf(REPLACED) >= 0) {
      refuseMalformed(bytes, charset);
    }
    if (text.startsWith("\ufeff")) {
      text = text.substring(1);
    }
    return text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /**
   * Detects the encoding. Every format starts with an ASCII character, so a zero byte next to that
   * character indicates UTF-16 even without a byte-order mark.
   */
  private static Charset charset(byte[] bytes) {
    if (bytes.length >= 2) {
      int first = bytes[0] & 0xff;
      int second = bytes[1] & 0xff;
      if ((first == 0xff && second == 0xfe) || (first != 0 && second == 0)) {
        return StandardCharsets.UTF_16LE;
      }
      if ((first == 0xfe && second == 0xff) || (first == 0 && second != 0)) {
        return StandardCharsets.UTF_16BE;
      }
    }
    return StandardCharsets.UTF_8;
  }

  private static void refuseMalformed(byte[] bytes, Charset charset) {
    var decoder = charset.newDecoder();
    var in = ByteBuffer.wrap(bytes);
    var out = CharBuffer.allocate(bytes.length);
    // With endOfInput = false, a last character that a crashed writer cut off is not an error.
    if (!decoder.decode(in, out, false).isError()) {
      return;
    }
    int line = 1;
    char before = 0;
    for (char c : out.flip().toString().toCharArray()) {
      line += c == '\r' || (c == '\n' && before != '\r') ? 1 : 0;
      before = c;
    }
    throw FormatException.at(
        line,
        "byte %d of the file, 0x%02x, is no %s; save the file as UTF-8"
            .formatted(in.position() + 1, bytes[in.position()], charset.name()));
  }
}
