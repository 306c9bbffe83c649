package sys.storage.harness.testbed.terminal;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Prints the laboratory's output. A terminal gets colours and a progress line that is redrawn in
 * place. A file or a pipe gets plain text without progress lines.
 *
 * <p>{@code bin/lab} sets two system properties: {@code lab.terminal} says whether standard output
 * is a terminal that understands escape sequences, and {@code lab.columns} gives its width. {@code
 * NO_COLOR} turns colours off. Thread-safe.
 */
public final class Terminal {

  private static final String ERASE_LINE = "\r\u001b[2K";
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

  /** The width assumed if the terminal reports none: a serial console, {@code docker exec -t}. */
  private static final int USUAL_COLUMNS = 100;

  private final PrintStream out;
  private final boolean interactive;
  private final boolean coloured;
  private final int columns;
  private boolean progressShown;
  private boolean ended;

  /** The number of screen rows of the last block, which {@link #redraw} replaces. */
  private int blockRows;

  /**
   * Creates a terminal on a stream.
   *
   * @param columns the width, or 0 if it is unknown
   */
  public Terminal(PrintStream out, boolean interactive, boolean coloured, int columns) {
    this.out = out;
    this.interactive = interactive;
    this.coloured = coloured;
    this.columns = columns > 0 ? columns : USUAL_COLUMNS;
  }

  /** Returns a terminal on standard output, configured by the properties of {@code bin/lab}. */
  public static Terminal standardOutput() {
    boolean interactive = Boolean.getBoolean("lab.terminal");
    boolean coloured =
        interactive && Optional.ofNullable(System.getenv("NO_COLOR")).orElse("").isEmpty();
    return new Terminal(System.out, interactive, coloured, Integer.getInteger("lab.columns", 0));
  }

  /** Returns whether the output goes to an interactive terminal. */
  public boolean interactive() {
    return interactive;
  }

  public String paint(Ink ink, String text) {
    return coloured ? ink.paint(text) : text;
  }

  /** Prints a line; a progress line is erased first. */
  public synchronized void line(String text) {
    if (ended) {
      return;
    }
    eraseProgress();
    out.println(text);
    out.flush();
    blockRows = 0;
  }

  public void line() {
    line("");
  }

  public void lines(List<String> lines) {
    lines.forEach(this::line);
  }

  /** Shows a progress line, which the next output replaces. Does nothing without a terminal. */
  public synchronized void progress(String text) {
    if (!interactive || ended) {
      return;
    }
    String shown = text.length() < columns ? text : text.substring(0, columns - 1);
    out.print(ERASE_LINE + paint(Ink.FAINT, shown));
    out.flush();
    progressShown = true;
  }

  public synchronized void eraseProgress() {
    if (progressShown) {
      out.print(ERASE_LINE);
      out.flush();
      progressShown = false;
    }
  }

  /** Suppresses all further output. The program is exiting, and reports the reason elsewhere. */
  public synchronized void end() {
    eraseProgress();
    ended = true;
  }

  /** Prints a block of lines, replacing the previous block if nothing else was printed since. */
  public synchronized void redraw(List<String> lines) {
    if (ended) {
      return;
    }
    var text = new StringBuilder();
    if (blockRows > 0) {
      text.append("\u001b[").append(blockRows).append("A\r\u001b[J");
    }
    lines.forEach(line -> text.append(line).append(System.lineSeparator()));
    out.print(text);
    out.flush();
    blockRows = lines.stream().mapToInt(this::rows).sum();
  }

  /** Returns how many screen rows a line takes once it wraps. */
  private int rows(String line) {
    int length = COLOUR.matcher(line).replaceAll("").length();
    return Math.max(1, Math.ceilDiv(length, columns));
  }
}
