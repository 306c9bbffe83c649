package sys.storage.harness.simulation.script;

/** A syntax error in a scenario, with its position, the text found and the text expected. */
public final class ScriptError extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int line;
  private final int column;

  ScriptError(int line, int column, String found, String expected) {
    super("line %d, column %d: expected %s, found %s".formatted(line, column, expected, found));
    this.line = line;
    this.column = column;
  }

  /** The 1-based line number. */
  public int line() {
    return line;
  }

  /** The 1-based column number. */
  public int column() {
    return column;
  }
}
