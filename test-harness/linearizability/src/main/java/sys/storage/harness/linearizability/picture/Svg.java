package sys.storage.harness.linearizability.picture;

import java.util.Locale;

/**
 * Writes an SVG document, element by element. A {@code style} parameter is a space-separated list
 * of CSS class names. Every document defines the colours of {@code palette.css}, such as {@code
 * var(--good)}.
 */
public final class Svg {

  private final StringBuilder out = new StringBuilder();

  /** Starts a self-contained document with a title and a style sheet. */
  public Svg(double width, double height, String title, String css) {
    this(width, height, "");
    raw("<title>" + escaped(title) + "</title>");
    raw("<style>\n" + css + "</style>");
  }

  /**
   * Starts a document.
   *
   * @param more additional attributes of the root element, with a leading space
   */
  public Svg(double width, double height, String more) {
    raw(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\"%s>"
            .formatted((long) Math.ceil(width), (long) Math.ceil(height), more));
    raw("<style>\n" + Resources.PALETTE + "</style>");
  }

  /** Appends markup without escaping it. */
  public void raw(String text) {
    out.append(text).append('\n');
  }

  public void line(String style, double x1, double y1, double x2, double y2) {
    line(style, "", x1, y1, x2, y2);
  }

  /**
   * Draws a line.
   *
   * @param more additional attributes, with a leading space
   */
  public void line(String style, String more, double x1, double y1, double x2, double y2) {
    raw(
        "<line class=\"%s\"%s x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>"
            .formatted(style, more, number(x1), number(y1), number(x2), number(y2)));
  }

  public void rect(String style, double x, double y, double width, double height) {
    raw(
        "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>"
            .formatted(style, number(x), number(y), number(width), number(Math.max(0, height))));
  }

  public void circle(String style, double x, double y, double radius) {
    raw(
        "<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"%s\"/>"
            .formatted(style, number(x), number(y), number(radius)));
  }

  public void text(String style, double x, double y, String text) {
    text(style, x, y, 0, text, Integer.MAX_VALUE);
  }

  /** Draws text. Text longer than the limit is truncated, and shown in full in a tooltip. */
  public void text(String style, double x, double y, String text, int limit) {
    text(style, x, y, 0, text, limit);
  }

  /**
   * Draws rotated text.
   *
   * @param degrees the clockwise rotation
   */
  public void text(String style, double x, double y, double degrees, String text, int limit) {
    String turned =
        degrees == 0
            ? ""
            : " transform=\"rotate(%s %s %s)\"".formatted(number(degrees), number(x), number(y));
    boolean fits = text.length() <= limit;
    String shown = fits ? text : text.substring(0, limit - 1) + "…";
    raw(
        "<text class=\"%s\" x=\"%s\" y=\"%s\"%s>%s%s</text>"
            .formatted(
                style,
                number(x),
                number(y),
                turned,
                fits ? "" : "<title>" + escaped(text) + "</title>",
                escaped(shown)));
  }

  /** Formats a number with one decimal place, and with a decimal point in every locale. */
  public static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  /** Escapes text for XML and HTML. Characters that XML forbids become question marks. */
  public static String escaped(String text) {
    var escaped = new StringBuilder();
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '&' -> escaped.append("&amp;");
            case '<' -> escaped.append("&lt;");
            case '>' -> escaped.append("&gt;");
            case '"' -> escaped.append("&quot;");
            default -> escaped.appendCodePoint(isAllowed(c) ? c : '?');
          }
        });
    return escaped.toString();
  }

  private static boolean isAllowed(int c) {
    return c == '\t' || c == '\n' || c == '\r' || (c >= ' ' && c < 0xD800) || isBeyond(c);
  }

  private static boolean isBeyond(int c) {
    return (c >= 0xE000 && c <= 0xFFFD) || c >= 0x1_0000;
  }

  /** Ends the document and returns it. */
  public String end() {
    raw("</svg>");
    return out.toString();
  }
}
