package sys.storage.harness.linearizability.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Parses the subset of EDN that histories use: maps, vectors, lists, sets, strings, keywords,
 * symbols, numbers, {@code nil}, booleans, tagged values and comments. Tags are dropped, except
 * those of a {@link Tuple}. A keyword is parsed as a string that includes the colon. Numbers and
 * symbols are parsed as their text, and {@code nil} as {@link #NIL}.
 */
final class Edn {

  /** The parsed form of {@code nil}. */
  static final Object NIL =
      new Object() {
        @Override
        public String toString() {
          return "nil";
        }
      };

  /** A pair tagged as a tuple or a map entry. Jepsen uses it for a key and a value. */
  record Tuple(Object key, Object value) {}

  /** Receives each event of a file, with the number of the line on which the event starts. */
  interface Events {
    void event(int line, Map<?, ?> event);
  }

  private static final int DEEPEST = 64;
  private static final Pattern TUPLE = Pattern.compile("(?i)(.*\\W)?(tuple|map-?entry)");

  private final String text;
  private int at;

  private Edn(String text) {
    this.text = text;
  }

  /** A parsed value, and the text that follows it. */
  record Head(Object value, String rest) {}

  /**
   * Parses the first value in a text.
   *
   * @throws IllegalArgumentException if the text does not start with valid EDN
   */
  static Head head(String text) {
    var reader = new Edn(text);
    Object value = reader.value(0);
    return new Head(value, Blank.strip(text.substring(reader.at)));
  }

  /**
   * Passes each map in a file to {@code events}. The maps may be at the top level, or inside a
   * vector or list. An incomplete event on a last line without a line break is ignored, because the
   * writer may have crashed there.
   *
   * @throws FormatException if a value is not a map, or {@code events} rejects one. The message
   *     gives the line number
   */
  static void each(String file, Events events) {
    new Edn(file).each(events);
  }

  private void each(Events events) {
    var lines = new LineCounter(text);
    boolean enclosed = false;
    while (!atEnd()) {
      int from = at;
      char c = text.charAt(at);
      try {
        if (!enclosed && (c == '[' || c == '(')) {
          enclosed = true;
          at++;
        } else if (enclosed && (c == ']' || c == ')')) {
          enclosed = false;
          at++;
        } else if (value(0) instanceof Map<?, ?> event) {
          events.event(lines.at(from), event);
        } else {
          throw new IllegalArgumentException(
              "expected a map such as {:process 0, …}, found "
                  + Excerpt.of(text.substring(from, at)));
        }
      } catch (IncompleteException e) {
        if (text.indexOf('\n', from) < 0) {
          return;
        }
        throw FormatException.at(lines.at(from), e);
      } catch (IllegalArgumentException e) {
        throw FormatException.at(lines.at(from), e);
      }
    }
    if (enclosed && text.endsWith("\n")) {
      throw FormatException.at(lines.at(at), "the end where ] is expected");
    }
  }

  private boolean atEnd() {
    skip();
    return at == text.length();
  }

  private void skip() {
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == ';') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (Blank.is(c) || c == ',') {
        at++;
      } else {
        return;
      }
    }
  }

  private Object value(int depth) {
    if (depth > DEEPEST) {
      throw fault("deeper than %d".formatted(DEEPEST));
    }
    if (atEnd()) {
      throw ended("the end where a value is expected");
    }
    char c = text.charAt(at);
    return switch (c) {
      case '{' -> map(depth);
      case '[' -> sequence(']', depth);
      case '(' -> sequence(')', depth);
      case '"' -> string();
      case '#' -> tagged(depth);
      case '}', ']', ')' -> throw fault("a %s that closes nothing".formatted(c));
      default -> atom();
    };
  }

  private Object tagged(int depth) {
    at++;
    if (at < text.length() && text.charAt(at) == '{') {
      return sequence('}', depth);
    }
    if (at < text.length() && text.charAt(at) == '_') {
      at++;
      value(depth + 1);
      return value(depth + 1);
    }
    String tag = atom().toString();
    Object value = value(depth + 1);
    if (!TUPLE.matcher(tag).matches()) {
      return value;
    }
    List<?> pair =
        value instanceof Map<?, ?> fields
            ? List.copyOf(fields.values())
            : value instanceof List<?> list ? list : List.of();
    if (pair.size() != 2) {
      throw fault("a %s needs a key and a value, found %s".formatted(tag, value));
    }
    return new Tuple(pair.getFirst(), pair.getLast());
  }

  private List<Object> sequence(char end, int depth) {
    at++;
    List<Object> values = new ArrayList<>();
    while (true) {
      if (atEnd()) {
        throw ended("the end where %s is expected".formatted(end));
      }
      if (text.charAt(at) == end) {
        at++;
        return values;
      }
      values.add(value(depth + 1));
    }
  }

  private Map<Object, Object> map(int depth) {
    List<Object> flat = sequence('}', depth);
    if (flat.size() % 2 != 0) {
      throw fault("a map with a key and no value");
    }
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < flat.size(); i += 2) {
      if (map.put(flat.get(i), flat.get(i + 1)) != null) {
        throw fault("a map with %s twice".formatted(flat.get(i)));
      }
    }
    return map;
  }

  private String string() {
    var result = new StringBuilder();
    for (at++; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '"') {
        at++;
        return result.toString();
      }
      if (c == '\\' && ++at < text.length()) {
        c = escaped();
      }
      result.append(c);
    }
    throw ended("the end within a string");
  }

  private char escaped() {
    return switch (text.charAt(at)) {
      case 'n' -> '\n';
      case 't' -> '\t';
      case 'r' -> '\r';
      case '"' -> '"';
      case '\\' -> '\\';
      case 'u' -> {
        if (at + 4 >= text.length()) {
          throw ended("the end within an escape");
        }
        at += 4;
        yield (char) Integer.parseInt(text.substring(at - 3, at + 1), 16);
      }
      default -> throw fault("the escape \\%s".formatted(text.charAt(at)));
    };
  }

  private Object atom() {
    int from = at;
    while (at < text.length()
        && !Blank.is(text.charAt(at))
        && ",;{}[]()\"".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    if (from == at) {
      throw fault("no value");
    }
    String atom = text.substring(from, at);
    return atom.equals("nil") ? NIL : atom;
  }

  private IllegalArgumentException fault(String problem) {
    return new IllegalArgumentException(located(problem));
  }

  private IncompleteException ended(String problem) {
    return new IncompleteException(located(problem));
  }

  private String located(String problem) {
    int column = at - text.lastIndexOf('\n', at - 1);
    return "no EDN, at character %d: %s".formatted(column, problem);
  }
}
