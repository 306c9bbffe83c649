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
 * Decodes the bytes of a history file in UTF-8, in any history format. The result has no byte-order
 * mark, and its lines end in {@code \n}.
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
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (text.indexOf(0, 0, Math.min(text.length(), 4)) >= 0) {
      throw FormatException.at(
          1, "the file begins with a zero byte, as UTF-16 does; save it as UTF-8");
    }
    if (text.indexOf(REPLACED) >= 0) {
      refuseMalformed(bytes, StandardCharsets.UTF_8);
    }
    if (text.startsWith("\ufeff")) {
      text = text.substring(1);
    }
    return text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n").replace('\r', '\n');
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
