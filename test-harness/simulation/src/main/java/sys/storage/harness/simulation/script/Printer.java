package sys.storage.harness.simulation.script;

import java.util.List;

/** Prints scenarios in a form that {@link Parser} parses back to the same scenario. */
public final class Printer {

  private Printer() {}

  /** The whole scenario, one step a line. */
  public static String print(Scenario scenario) {
    var text = new StringBuilder();
    SettingWords.write(scenario.setting()).forEach(line -> text.append(line).append('\n'));
    text.append('\n');
    print(scenario.steps()).forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }

  private static List<String> print(List<Step> steps) {
    return steps.stream().map(Printer::print).toList();
  }

  /** Prints a step as one line. */
  public static String print(Step step) {
    return StepWords.write(step);
  }

  /** Prints a fact as it appears after {@code expect}. */
  public static String print(Fact fact) {
    return FactWords.write(fact);
  }

  /** Prints an outcome as it appears after the name of the client or caller. */
  public static String print(Outcome outcome) {
    return FactWords.write(outcome);
  }
}
