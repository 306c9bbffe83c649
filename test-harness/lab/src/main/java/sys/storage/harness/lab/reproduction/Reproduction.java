package sys.storage.harness.lab.reproduction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sys.storage.harness.linearizability.command.Story;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.verdict.Verdict;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Runs a schedule repeatedly, each time in the unsafe and the safe mode, and reports the results.
 */
public final class Reproduction {

  private static final int MOST_ATTEMPTS = 3;

  private final Laboratory laboratory;
  private final Terminal terminal;
  private final ReproductionOptions options;
  private final Schedule schedule;
  private final List<RunResult> results = new ArrayList<>();
  private volatile Optional<LiveScene> open = Optional.empty();

  public Reproduction(Laboratory laboratory, Terminal terminal, ReproductionOptions options) {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.options = options;
    this.schedule = options.bug().schedule();
  }

  /**
   * Runs the reproduction. The laboratory must already be running.
   *
   * @return whether every unsafe run showed a violation and every control was clean
   */
  public boolean run() throws IOException {
    Files.createDirectories(options.directory());
    terminal.line(terminal.paint(Ink.STRONG, schedule.name()) + ": " + schedule.title());
    for (int number = 1; number <= options.runs(); number++) {
      RunResult unsafe = play(number, true);
      RunResult control = play(number, false);
      if (number == 1) {
        explain(unsafe);
      }
      report(number, unsafe, control);
    }
    return summary();
  }

  /** Deletes the cluster of the current run. The operator must be running. Thread-safe. */
  public void withdraw() {
    open.ifPresent(LiveScene::close);
  }

  /**
   * Runs the schedule, and retries if a precondition does not hold. That can happen on a busy
   * machine, for example when the members elect a different leader.
   */
  private RunResult play(int number, boolean unsafe) throws IOException {
    RunResult result = once(number, unsafe, 1);
    for (int attempt = 2; attempt <= MOST_ATTEMPTS; attempt++) {
      if (result.failure().isEmpty() || options.leftOut().isPresent()) {
        break;
      }
      result = once(number, unsafe, attempt);
    }
    results.add(result);
    return result;
  }

  private RunResult once(int number, boolean unsafe, int attempt) throws IOException {
    String side = unsafe ? "unsafe" : "control";
    String again = attempt == 1 ? "" : "-" + attempt;
    String name = "%s-%02d%s%s".formatted(schedule.name(), number, unsafe ? "u" : "c", again);
    Path history =
        options
            .directory()
            .resolve("%s-%02d-%s%s.jsonl".formatted(schedule.name(), number, side, again));
    terminal.line();
    terminal.line(
        "run %d of %d, safetyMode %s%s"
            .formatted(
                number,
                options.runs(),
                unsafe ? schedule.unsafeMode() : "safe",
                attempt == 1 ? "" : ", attempt " + attempt));
    Consumer<String> told = number == 1 ? terminal::line : terminal::progress;
    var run =
        new Run(
            laboratory,
            options.namespace(),
            schedule,
            options.leftOut(),
            told,
            scene -> open = Optional.of(scene));
    RunResult result = run.play(name, unsafe, history);
    terminal.line(
        "%s in %.1f s%s"
            .formatted(
                terminal.paint(result.asClaimed() ? Ink.GOOD : Ink.BAD, result.kind().toString()),
                result.took().toMillis() / 1e3,
                result.failure().map(why -> ": " + why).orElse("")));
    return result;
  }

  private void explain(RunResult run) {
    run.evidence()
        .ifPresent(evidence -> {
          terminal.line();
          terminal.line(terminal.paint(Ink.STRONG, "two commits at one index"));
          terminal.line("  " + evidence.first());
          terminal.line("  " + evidence.second());
          terminal.line(terminal.paint(Ink.STRONG, "what a user lost"));
          terminal.line("  " + evidence.loss());
        });
    if (run.verdict().isPresent()
        && run.verdict().get() instanceof Verdict.Violation<Input, Output> violation) {
      terminal.line(terminal.paint(Ink.STRONG, "the checker's verdict on the history"));
      Story.of(new KeyValue(), violation).lines().forEach(terminal::line);
    }
  }

  /** Writes a report for the first run, and for every run with an unexpected result. */
  private void report(int number, RunResult unsafe, RunResult control) throws IOException {
    if (number > 1 && unsafe.asClaimed() && control.asClaimed()) {
      return;
    }
    Path page =
        options
            .directory()
            .resolve(
                number == 1
                    ? schedule.name() + ".html"
                    : "%s-%02d.html".formatted(schedule.name(), number));
    Files.writeString(page, ReportPage.of(schedule, unsafe, Optional.of(control)));
    if (number == 1) {
      Files.writeString(
          options.directory().resolve(schedule.name() + ".svg"), SpaceTime.of(unsafe));
    }
    terminal.line("report: " + page);
    terminal.line("history: " + unsafe.history());
  }

  private boolean summary() {
    long violated = count(RunResult::unsafe);
    long clean = count(run -> !run.unsafe());
    double longest = results.stream().mapToLong(run -> run.took().toMillis()).max().orElse(0) / 1e3;
    terminal.line();
    terminal.line(String.format(Locale.ROOT, "longest run %.1f s", longest));
    boolean all = violated == options.runs() && clean == options.runs();
    terminal.line(
        terminal.paint(
            all ? Ink.GOOD : Ink.BAD,
            "%s: violated %d/%d, control clean %d/%d"
                .formatted(schedule.name(), violated, options.runs(), clean, options.runs())));
    return all;
  }

  private long count(Predicate<RunResult> which) {
    return results.stream().filter(which).filter(RunResult::asClaimed).count();
  }
}
