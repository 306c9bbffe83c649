package sys.storage.raft.server.http;

import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.Key;

/** Parses keys, parameters and headers, and rejects invalid ones with a descriptive error. */
public final class RequestParser {

  public static final String KEY_PATH = "/kv/";

  private static final int MAX_SHOWN_BYTES = 16;

  private RequestParser() {}

  /** Returns the key in {@code /kv/{key}}: everything after the prefix, percent-decoded. */
  public static Key pathKey(Context ctx) {
    String path = ctx.req().getRequestURI();
    String encoded = path.substring(path.indexOf(KEY_PATH) + KEY_PATH.length());
    if (encoded.isEmpty()) {
      throw ProblemException.badRequest(
          "key is empty, but must have 1 to %d bytes. To list keys, use GET /kv?prefix=…"
              .formatted(Key.MAX_BYTES));
    }
    return key("key", percentDecode("key", encoded));
  }

  /**
   * Parses a key that is given as text.
   *
   * @param field the field to name in an error message
   */
  public static Key key(String field, String text) {
    return key(field, utf8(field, text));
  }

  private static Key key(String field, byte[] bytes) {
    Key key = storedKey(field, bytes);
    if (!isKeyText(bytes)) {
      throw ProblemException.badRequest(
          "%s contains the character U+0000, which is not allowed in keys: remove it"
              .formatted(field));
    }
    return key;
  }

  /**
   * Parses a key that may already be in the store. Unlike a new key, it may contain U+0000, because
   * some API calls accepted such keys in the first release.
   */
  public static Key storedKey(String field, String text) {
    return storedKey(field, utf8(field, text));
  }

  private static Key storedKey(String field, byte[] bytes) {
    if (bytes.length > Key.MAX_BYTES) {
      throw ProblemException.tooLarge(
          "%s has %d bytes, the limit is %d: use a shorter one"
              .formatted(field, bytes.length, Key.MAX_BYTES));
    }
    if (bytes.length == 0) {
      throw ProblemException.badRequest(
          "%s is empty, but must have 1 to %d bytes".formatted(field, Key.MAX_BYTES));
    }
    if (!Utf8.isWellFormed(bytes)) {
      throw ProblemException.badRequest(
          "%s is not UTF-8: its bytes are %s"
              .formatted(
                  field,
                  HexFormat.ofDelimiter(" ")
                      .formatHex(bytes, 0, Math.min(bytes.length, MAX_SHOWN_BYTES))));
    }
    return Key.of(bytes);
  }

  /**
   * Returns whether the bytes are valid as the text of a key. A key must be UTF-8, because JSON
   * cannot carry other bytes: two different keys could look the same in a response. U+0000 is
   * excluded because a URL path cannot carry it.
   */
  public static boolean isKeyText(byte[] bytes) {
    return Utf8.isWellFormed(bytes) && Bytes.indexOf(bytes, (byte) 0) < 0;
  }

  /**
   * Encodes a JSON string as UTF-8, and rejects the unpaired surrogates that JSON escapes can
   * produce.
   *
   * @param field the field to name in an error message
   */
  public static byte[] utf8(String field, String text) {
    try {
      var _ = Utf8.encodedLength(text);
      return text.getBytes(StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(
          ("%s contains half of a surrogate pair, which is not valid text: check whether it was"
                  + " truncated in the middle of a character")
              .formatted(field));
    }
  }

  private static byte[] percentDecode(String field, String text) {
    var bytes = new ByteArrayOutputStream(text.length());
    int at = 0;
    while (at < text.length()) {
      int percent = text.indexOf('%', at);
      int end = percent < 0 ? text.length() : percent;
      bytes.writeBytes(text.substring(at, end).getBytes(StandardCharsets.UTF_8));
      at = end;
      if (percent >= 0) {
        if (percent + 2 >= text.length()
            || !HexFormat.isHexDigit(text.charAt(percent + 1))
            || !HexFormat.isHexDigit(text.charAt(percent + 2))) {
          throw ProblemException.badRequest(
              "'%%' at character %d of the %s must be followed by two hex digits"
                  .formatted(percent, field));
        }
        bytes.write(HexFormat.fromHexDigits(text, percent + 1, percent + 3));
        at = percent + 3;
      }
    }
    return bytes.toByteArray();
  }

  /**
   * Rejects unknown and repeated parameters. A misspelled parameter would otherwise be silently
   * ignored.
   */
  public static void checkParameters(Context ctx, String... known) {
    String query = Optional.ofNullable(ctx.queryString()).orElse("");
    if (!Utf8.isWellFormed(percentDecode("query", query))) {
      throw ProblemException.badRequest("the query '%s' is not UTF-8".formatted(query));
    }
    List<String> names = List.of(known);
    ctx.queryParamMap()
        .forEach((name, values) -> {
          if (!names.contains(name)) {
            throw ProblemException.badRequest(
                names.isEmpty()
                    ? "unknown parameter '%s': this call takes none".formatted(name)
                    : "unknown parameter '%s': the supported parameters are %s"
                        .formatted(name, names));
          }
          if (values.size() > 1) {
            throw ProblemException.badRequest(
                "parameter '%s' is given %d times: give it once".formatted(name, values.size()));
          }
        });
  }

  public static Optional<String> parameter(Context ctx, String name) {
    return Optional.ofNullable(ctx.queryParam(name));
  }

  /**
   * Parses a parameter that holds a key prefix or a start key. An empty parameter counts as absent.
   */
  public static Optional<Key> keyParameter(Context ctx, String name) {
    return parameter(ctx, name).filter(text -> !text.isEmpty()).map(text -> storedKey(name, text));
  }

  public static Optional<String> header(Context ctx, String name) {
    return Optional.ofNullable(ctx.header(name)).map(String::strip);
  }

  /** Returns a list-valued header, which may be split over several lines (RFC 9110, 5.3). */
  public static Optional<String> listHeader(Context ctx, String name) {
    List<String> lines = Collections.list(ctx.req().getHeaders(name));
    return lines.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", lines).strip());
  }

  /** Parses a parameter or header as a non-negative number. */
  public static long number(String name, String text) {
    try {
      long value = Long.parseLong(text);
      if (value >= 0) {
        return value;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw ProblemException.badRequest(
        "%s is '%s', but must be a whole number from 0 to %d"
            .formatted(name, text, Long.MAX_VALUE));
  }

  public static Consistency consistency(Context ctx) {
    String name = parameter(ctx, "consistency").orElse(Consistency.LINEARIZABLE.wireName());
    for (Consistency consistency : Consistency.values()) {
      if (consistency.wireName().equals(name)) {
        return consistency;
      }
    }
    throw ProblemException.badRequest(
        "consistency is '%s', but must be linearizable, lease or local".formatted(name));
  }

  public static Optional<ClientSequence> session(Context ctx) {
    Optional<String> client = header(ctx, KvHeaders.CLIENT_ID);
    Optional<String> sequence = header(ctx, KvHeaders.SEQUENCE);
    if (client.isEmpty() && sequence.isEmpty()) {
      return Optional.empty();
    }
    if (client.isEmpty() || sequence.isEmpty()) {
      throw ProblemException.badRequest(
          "%s and %s must be used together: send both or neither"
              .formatted(KvHeaders.CLIENT_ID, KvHeaders.SEQUENCE));
    }
    long number = number(KvHeaders.SEQUENCE, sequence.get());
    if (number < 1) {
      throw ProblemException.badRequest(
          KvHeaders.SEQUENCE + " is 0, but sequence numbers start at 1");
    }
    return Optional.of(new ClientSequence(uuid(KvHeaders.CLIENT_ID, client.get()), number));
  }

  /**
   * Parses a header as a full-length UUID. The JDK's parser would also accept {@code 1-1-1-1-1}.
   */
  static UUID uuid(String name, String text) {
    try {
      UUID uuid = UUID.fromString(text);
      if (uuid.toString().equalsIgnoreCase(text)) {
        return uuid;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw ProblemException.badRequest(
        "%s is '%s', but must be a UUID of 36 characters".formatted(name, text));
  }

  /** Parses a header that must be {@code true} or {@code false}. An absent header is false. */
  public static boolean flag(Context ctx, String name) {
    return flag(name, header(ctx, name));
  }

  /**
   * Parses a parameter or header that must be {@code true} or {@code false}. An absent one is
   * false.
   */
  public static boolean flag(String name, Optional<String> given) {
    String text = given.orElse("false");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw ProblemException.badRequest(
              "%s is '%s', but must be true or false".formatted(name, text));
    };
  }
}
