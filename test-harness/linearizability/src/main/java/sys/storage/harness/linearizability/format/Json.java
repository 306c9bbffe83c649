package sys.storage.harness.linearizability.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses a flat JSON object whose values are strings, lists of strings, integers, booleans or null.
 * A history line needs nothing else, so other values are rejected. Jackson is not used, because the
 * checker runs from one jar, with no other library.
 */
final class Json {

  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");

  /** What can remain of true, false, null or a negative number when a line is truncated. */
  private static final Set<String> CUT_OFF =
      Set.of("", "t", "tr", "tru", "f", "fa", "fal", "fals", "n", "nu", "nul", "-");

  private final String text;
  private int at;

  private Json(String text) {
    this.text = text;
  }

  /**
   * Parses an object into its fields. Each value is a {@link String}, a {@link Long}, a {@link
   * Boolean} or a list of strings. Null fields are omitted.
   *
   * @throws IllegalArgumentException if the text is not such an object
   */
  static Map<String, Object> object(String text) {
    return new Json(text).object();
  }

  private Map<String, Object> object() {
    Map<String, Object> members = new LinkedHashMap<>();
    expect('{');
    if (!next('}')) {
      do {
        skip();
        String name = string();
        expect(':');
        skip();
        if (text.startsWith("null", at)) {
          at += 4;
        } else if (members.put(name, value()) != null) {
          throw fault("%s twice".formatted(name));
        }
      } while (next(','));
      expect('}');
    }
    skip();
    if (at < text.length()) {
      throw fault("text behind the object");
    }
    return members;
  }

  private Object value() {
    if (at < text.length() && text.charAt(at) == '"') {
      return string();
    }
    if (next('[')) {
      return strings();
    }
    if (text.startsWith("true", at)) {
      at += 4;
      return true;
    }
    if (text.startsWith("false", at)) {
      at += 5;
      return false;
    }
    if (text.length() - at < "false".length() && CUT_OFF.contains(text.substring(at))) {
      throw ended("the end where a value is expected");
    }
    int from = at;
    while (at < text.length() && "+-.0123456789eE".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    String number = text.substring(from, at);
    if (WHOLE.matcher(number).matches()) {
      return Long.valueOf(number);
    }
    try {
      // Tools that have only floating-point numbers write 17 as 17.0 or 1.7E1.
      return new BigDecimal(number).longValueExact();
    } catch (ArithmeticException | NumberFormatException e) {
      at = from;
      throw new IllegalArgumentException(
          located(
              "expected a string, a whole number, true, false or null, found "
                  + Excerpt.of(text.substring(from))),
          e);
    }
  }

  private List<String> strings() {
    List<String> all = new ArrayList<>();
    if (!next(']')) {
      do {
        skip();
        all.add(string());
      } while (next(','));
      expect(']');
    }
    return all;
  }

  private String string() {
    expect('"');
    var result = new StringBuilder();
    for (; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '"') {
        at++;
        return result.toString();
      }
      if (c < 0x20) {
        throw fault("a control character within a string");
      }
      if (c == '\\') {
        at++;
        if (at == text.length()) {
          break;
        }
        c = escaped();
      }
      result.append(c);
    }
    throw ended("the end within a string");
  }

  private char escaped() {
    return switch (text.charAt(at)) {
      case '"' -> '"';
      case '\\' -> '\\';
      case '/' -> '/';
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        if (at + 4 >= text.length()) {
          throw ended("the end within an escape");
        }
        at += 4;
        yield (char) Integer.parseInt(text, at - 3, at + 1, 16);
      }
      default -> throw fault("the escape \\%s".formatted(text.charAt(at)));
    };
  }

  private void expect(char c) {
    if (!next(c)) {
      throw at == text.length()
          ? ended("the end where %s is expected".formatted(c))
          : fault("expected %s, found %s".formatted(c, Excerpt.of(text.substring(at))));
    }
  }

  private boolean next(char c) {
    skip();
    if (at < text.length() && text.charAt(at) == c) {
      at++;
      return true;
    }
    return false;
  }

  private void skip() {
    while (at < text.length() && Blank.is(text.charAt(at))) {
      at++;
    }
  }

  private IllegalArgumentException fault(String problem) {
    return new IllegalArgumentException(located(problem));
  }

  private IncompleteException ended(String problem) {
    return new IncompleteException(located(problem));
  }

  private String located(String problem) {
    return "no flat JSON object, at character %d: %s".formatted(at + 1, problem);
  }
}
