package sys.storage.raft.client.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads text as people save it. Editors on Windows add a byte-order mark and carriage returns,
 * PowerShell writes UTF-16, and Docker's environment files keep quotes. No message quotes the text,
 * which may be a secret.
 */
public final class UserText {

  /** Bcrypt would ignore further bytes. */
  private static final int MAX_PASSWORD_BYTES = 72;

  private static final Pattern NO_TEXT = Pattern.compile("[\\x00\\uFFFD]");
  private static final Pattern LINE_ENDS = Pattern.compile("[\\r\\n]++\\z");
  private static final Pattern QUOTED = Pattern.compile("(?s)([\"']).*\\1");

  private UserText() {}

  /**
   * Opens a stream in the encoding that its byte-order mark names, and leaves out that mark.
   *
   * @param unmarked the encoding of a stream without a mark
   */
  public static Reader reader(InputStream in, Charset unmarked) throws IOException {
    BOMInputStream text = marked(in);
    return new InputStreamReader(
        text, text.hasBOM() ? Charset.forName(text.getBOMCharsetName()) : unmarked);
  }

  private static BOMInputStream marked(InputStream in) throws IOException {
    return BOMInputStream.builder()
        .setInputStream(in)
        .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
        .get();
  }

  /** Converts bytes that have a byte-order mark, and leaves any others for a strict decoder. */
  public static byte[] toUtf8(byte[] bytes) {
    try (BOMInputStream text = marked(new ByteArrayInputStream(bytes))) {
      return text.hasBOM() ? decode(bytes).getBytes(UTF_8) : bytes;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Decodes bytes that have a byte-order mark, or else the given encoding. */
  public static String decode(byte[] bytes, Charset unmarked) {
    try (Reader text = reader(new ByteArrayInputStream(bytes), unmarked)) {
      return IOUtils.toString(text);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Decodes bytes that have a byte-order mark, or else are UTF-8. */
  public static String decode(byte[] bytes) {
    return decode(bytes, UTF_8);
  }

  /**
   * Returns a decoded text unless it had another encoding, such as UTF-16 without a mark.
   *
   * @param subject begins the message
   * @throws IllegalArgumentException with advice for the user
   */
  public static String checked(String subject, String text) {
    if (NO_TEXT.matcher(text).find()) {
      throw new IllegalArgumentException(subject + " is not UTF-8 text: save it as UTF-8");
    }
    return text;
  }

  /** Drops the line ends that a file or {@code echo} adds. */
  public static String withoutLineEnds(String text) {
    return LINE_ENDS.matcher(text).replaceFirst("");
  }

  /**
   * Returns the password in a decoded text.
   *
   * @param subject begins the message
   * @throws IllegalArgumentException if a login with that password could not be typed
   */
  public static String password(String subject, String text) {
    String password = withoutLineEnds(checked(subject, text));
    if (password.isBlank()
        || password.lines().count() > 1
        || password.getBytes(UTF_8).length > MAX_PASSWORD_BYTES) {
      throw new IllegalArgumentException(
          "%s must be one line of 1 to %d bytes".formatted(subject, MAX_PASSWORD_BYTES));
    }
    return password;
  }

  /**
   * Returns a value unless it still has the quotes that only a shell removes.
   *
   * @param subject begins the message
   * @throws IllegalArgumentException with advice for the user
   */
  public static String unquoted(String subject, String value) {
    if (QUOTED.matcher(value.strip()).matches()) {
      throw new IllegalArgumentException(
          subject + " is enclosed in quotes, which an environment file keeps: remove them");
    }
    return value;
  }
}
