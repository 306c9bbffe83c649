package sys.storage.harness.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.figures.Pauses;
import sys.storage.harness.testbed.figures.Throughput;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.harness.testbed.load.Load;
import sys.storage.harness.testbed.load.LoadOptions;

/**
 * What eight clients observe during an event, such as a failover or a scaling step.
 *
 * @param seconds the duration of the event
 * @param longestPauseMillisBefore the longest time without an acknowledged write in the seconds
 *     before the event
 * @param longestPauseMillis the longest time without an acknowledged write during the event
 * @param failed the number of operations that were refused or have an unknown outcome
 */
record UnderLoad(
    double seconds,
    double longestPauseMillisBefore,
    double longestPauseMillis,
    double writesPerSecondBefore,
    double writesPerSecond,
    long failed) {

  private static final long BEFORE_MILLIS = 3_000;

  static UnderLoad during(Members members, Runnable event) throws IOException {
    Path file = Files.createTempFile("bench-history-", ".jsonl");
    try (var history = new HistoryRecorder(file)) {
      Window before;
      Window meanwhile;
      try (Load _ =
          Load.start(LoadOptions.STEADY, history, members.access(), members.apiAddresses())) {
        Await.pause(BEFORE_MILLIS / 3); // Let all clients connect.
        long from = history.nowNanos();
        Await.pause(BEFORE_MILLIS);
        before = new Window(from, history.nowNanos());
        event.run();
        meanwhile = new Window(before.toNanos(), history.nowNanos());
      }
      return of(history.operations(), before, meanwhile);
    } finally {
      Files.delete(file);
    }
  }

  private static UnderLoad of(List<Operation> operations, Window before, Window event) {
    var pauses = Pauses.of(operations);
    return new UnderLoad(
        event.nanos() / 1e9,
        pauses.longestNanos(before) / 1e6,
        pauses.longestNanos(event) / 1e6,
        Throughput.acknowledgedPerSecond(operations, before),
        Throughput.acknowledgedPerSecond(operations, event),
        operations.stream().filter(operation -> !operation.recorded().isOk()).count());
  }
}
