package sys.storage.harness.linearizability.command;

/** Makes text from a history or a file name safe to print on a terminal. */
final class Printable {

  private Printable() {}

  /**
   * Escapes control characters, line breaks and bidirectional formatting characters. A terminal
   * would interpret them, and a line break could forge a verdict line.
   */
  static String text(Object value) {
    var text = new StringBuilder();
    value
        .toString()
        .codePoints()
        .forEach(point -> {
          switch (Character.getType(point)) {
            case Character.CONTROL,
                Character.FORMAT,
                Character.LINE_SEPARATOR,
                Character.PARAGRAPH_SEPARATOR,
                Character.SURROGATE ->
                text.append("\\u%04x".formatted(point));
            default -> text.appendCodePoint(point);
          }
        });
    return text.toString();
  }
}
