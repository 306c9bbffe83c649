package sys.storage.raft.engine.state.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes any bytes as one line of visible text, which a user can pass back to a command. */
public final class KeyText {
  private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
  private static final HexFormat ESCAPED = HexFormat.of().withPrefix("\\x");

  /** Java puts this character where it could not decode an argument. */
  private static final int REPLACEMENT = 0xfffd;

  private KeyText() {}

  /** Keeps visible UTF-8, and writes every other byte and the backslash as {@code \xNN}. */
  public static String of(ByteString bytes) {
    CharsetDecoder decoder = UTF_8.newDecoder();
    ByteBuffer rest = bytes.asReadOnlyByteBuffer();
    CharBuffer valid = CharBuffer.allocate(bytes.size());
    var text = new StringBuilder(bytes.size());
    while (rest.hasRemaining()) {
      decoder.decode(rest, valid.clear(), true);
      valid.flip().codePoints().forEach(point -> append(point, text));
      if (rest.hasRemaining()) {
        ESCAPED.formatHex(text, new byte[] {rest.get()});
      }
    }
    return text.toString();
  }

  private static void append(int point, StringBuilder text) {
    boolean visible =
        switch (Character.getType(point)) {
          case Character.CONTROL,
              Character.FORMAT,
              Character.LINE_SEPARATOR,
              Character.PARAGRAPH_SEPARATOR,
              Character.UNASSIGNED ->
              false;
          default -> point != '\\' && point != REPLACEMENT;
        };
    if (visible) {
      text.appendCodePoint(point);
    } else {
      ESCAPED.formatHex(text, Character.toString(point).getBytes(UTF_8));
    }
  }

  /**
   * Reads a prefix as {@link #of} writes it.
   *
   * @throws IllegalArgumentException if no key can begin with it
   */
  public static ByteString parse(String text) {
    if (text.indexOf(REPLACEMENT) >= 0) {
      throw new IllegalArgumentException(
          "the prefix has bytes that are no text in this locale: write each as \\xNN");
    }
    var bytes = new ByteArrayOutputStream();
    int done = 0;
    for (Matcher escape = ESCAPE.matcher(text); escape.find(); done = escape.end()) {
      bytes.writeBytes(text.substring(done, escape.start()).getBytes(UTF_8));
      bytes.write(HexFormat.fromHexDigits(escape.group(1)));
    }
    bytes.writeBytes(text.substring(done).getBytes(UTF_8));
    if (bytes.size() > Key.MAX_BYTES) {
      throw new IllegalArgumentException("a prefix has at most %d bytes".formatted(Key.MAX_BYTES));
    }
    return ByteString.copyFrom(bytes.toByteArray());
  }
}
