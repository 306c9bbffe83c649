package sys.storage.harness.testbed.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.CheckerOptions;
import sys.storage.harness.linearizability.format.JsonLines;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.picture.HistoryPage;
import sys.storage.harness.linearizability.verdict.Verdict;

/**
 * The linearizability checker's verdict on a history file. The checker knows nothing about the run
 * except that file.
 *
 * @param took the time to read and check the file
 */
public record Judgement(
    Verdict<Input, Output> verdict, History<Input, Output> history, Duration took) {

  public static Judgement of(Path file) throws IOException {
    long startNanos = System.nanoTime();
    History<Input, Output> history = JsonLines.read(Files.readString(file));
    Verdict<Input, Output> verdict =
        new Checker<>(new KeyValue(), CheckerOptions.standard()).check(history);
    return new Judgement(verdict, history, Duration.ofNanos(System.nanoTime() - startNanos));
  }

  /**
   * Returns whether the history is linearizable, and the order of the revisions that the clients
   * received is a valid linearization.
   */
  public boolean clean() {
    return verdict instanceof Verdict.Linearizable<Input, Output> && verdict.findings().isEmpty();
  }

  /** Returns how many keys the checker decided by each of its methods. */
  public Map<Verdict.How, Integer> ways() {
    Map<Verdict.How, Integer> ways = new EnumMap<>(Verdict.How.class);
    if (verdict instanceof Verdict.Linearizable<Input, Output>(var parts, _)) {
      parts.forEach(part -> ways.merge(part.how(), 1, Integer::sum));
    }
    return ways;
  }

  /** Writes a page that shows the faults and all operations on the key that has the violation. */
  public void draw(Path file, Path page) throws IOException {
    if (!(verdict instanceof Verdict.Violation<Input, Output> violation)) {
      throw new IllegalStateException("there is no violation to draw");
    }
    var model = new KeyValue();
    var ofKey =
        History.of(
            history.operations().stream()
                .filter(
                    operation -> model.partition(operation.input()).equals(violation.partition()))
                .toList());
    Files.writeString(
        page,
        HistoryPage.of(
            file.toString(), model, ofKey, verdict, JsonLines.annotations(Files.readString(file))),
        StandardCharsets.UTF_8);
  }
}
