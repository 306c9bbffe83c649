package sys.storage.harness.simulation.script;

import java.util.ArrayList;
import java.util.List;

/** Reads scenarios. */
public final class Parser {

  private Parser() {}

  /**
   * A parsed scenario and the positions of its steps in the file.
   *
   * @param lineNumbers the 1-based line number of each step, in order
   */
  public record Parsed(Scenario scenario, List<Integer> lineNumbers) {
    public Parsed {
      lineNumbers = List.copyOf(lineNumbers);
    }
  }

  /**
   * Parses a whole scenario.
   *
   * @throws ScriptError with the line, the column, the text found and the text expected
   */
  public static Scenario parse(String text) {
    return read(text).scenario();
  }

  /**
   * Parses a whole scenario and records the line number of each step.
   *
   * @throws ScriptError with the line, the column, the text found and the text expected
   */
  public static Parsed read(String text) {
    List<Line> lines = lines(text);
    var words = new SettingWords();
    int next = 0;
    while (SettingWords.begins(lines.get(next))) {
      words.read(lines.get(next++));
    }
    Setting setting = words.finish(lines.get(next));
    var steps = new ArrayList<Step>();
    var numbers = new ArrayList<Integer>();
    for (Line line : lines.subList(next, lines.size() - 1)) {
      if (SettingWords.begins(line)) {
        throw line.expected("no setting after the first step");
      }
      steps.add(StepWords.read(line));
      line.end();
      numbers.add(line.number());
    }
    return new Parsed(new Scenario(setting, steps), numbers);
  }

  /** The lines that are neither blank nor comments, followed by an empty line as an end marker. */
  private static List<Line> lines(String text) {
    var lines = new ArrayList<Line>();
    int number = 0;
    for (String line : text.lines().toList()) {
      var read = new Line(++number, line);
      if (!read.isAtEnd()) {
        lines.add(read);
      }
    }
    lines.add(new Line(number + 1, ""));
    return lines;
  }
}
