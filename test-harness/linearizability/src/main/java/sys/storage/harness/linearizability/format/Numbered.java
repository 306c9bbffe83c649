package sys.storage.harness.linearizability.format;

import java.util.ArrayList;
import java.util.List;

/**
 * A non-blank line with its line number. A last line without a line break is marked as torn,
 * because its writer may have crashed in the middle of it.
 */
record Numbered(int number, String text, boolean torn) {

  static List<Numbered> of(String file) {
    List<Numbered> lines = new ArrayList<>();
    int number = 0;
    int from = 0;
    while (from < file.length()) {
      int end = file.indexOf('\n', from);
      boolean torn = end < 0;
      String text = Blank.strip(file.substring(from, torn ? file.length() : end));
      number++;
      if (!text.isEmpty()) {
        lines.add(new Numbered(number, text, torn));
      }
      from = torn ? file.length() : end + 1;
    }
    return lines;
  }

  interface Reader {
    void read(Numbered line);
  }

  /**
   * Passes each line to the reader. Ignores a torn last line if the reader finds it incomplete.
   *
   * @throws FormatException if the reader rejects a line. The message gives the line number
   */
  static void each(String file, Reader reader) {
    for (Numbered line : of(file)) {
      try {
        reader.read(line);
      } catch (IllegalArgumentException e) {
        if (!line.torn() || !(e instanceof IncompleteException)) {
          throw FormatException.at(line.number(), e);
        }
      }
    }
  }
}
