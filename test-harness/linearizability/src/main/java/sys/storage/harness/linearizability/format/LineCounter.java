package sys.storage.harness.linearizability.format;

/** Converts positions in a text to line numbers. The positions must not decrease. */
final class LineCounter {

  private final String text;
  private int line = 1;
  private int counted;

  LineCounter(String text) {
    this.text = text;
  }

  int at(int position) {
    for (; counted < position; counted++) {
      line += text.charAt(counted) == '\n' ? 1 : 0;
    }
    return line;
  }
}
