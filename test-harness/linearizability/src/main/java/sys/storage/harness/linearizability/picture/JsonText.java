package sys.storage.harness.linearizability.picture;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes JSON. */
public final class JsonText {

  private JsonText() {}

  /**
   * Serializes a value as JSON.
   *
   * @param value a string, a number, a boolean, a map of names to values, or a stream of values
   */
  public static String of(Object value) {
    return switch (value) {
      case String text -> quoted(text);
      case Map<?, ?> members ->
          members.entrySet().stream()
              .map(member -> of(member.getKey()) + ":" + of(member.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case Stream<?> items -> items.map(JsonText::of).collect(Collectors.joining(",\n", "[", "]"));
      default -> value.toString();
    };
  }

  /** The text in quotation marks, with escapes where JSON requires them. */
  private static String quoted(String text) {
    var result = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> result.append('\\').append(c);
        case '\n' -> result.append("\\n");
        case '\r' -> result.append("\\r");
        case '\t' -> result.append("\\t");
        default -> {
          if (c < 0x20) {
            result.append("\\u%04X".formatted((int) c));
          } else {
            result.append(c);
          }
        }
      }
    }
    return result.append('"').toString();
  }
}
