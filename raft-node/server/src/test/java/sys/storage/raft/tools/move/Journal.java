package sys.storage.raft.tools.move;

import static sys.storage.harness.patience.Eventually.await;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The steps of one run, and the failures that its background threads have met. Thread-safe. */
final class Journal {
  private final Path file;
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  Journal(Path file) {
    this.file = file;
  }

  synchronized void note(String step) {
    String line = "%1$tT.%1$tL %2$s%n".formatted(LocalTime.now(ZoneId.systemDefault()), step);
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void fail(Throwable failure) {
    note("FAILURE on the thread %s: %s".formatted(Thread.currentThread().getName(), failure));
    failures.add(failure);
  }

  void requireNoFailure() {
    Throwable first = failures.peek();
    if (first != null) {
      throw new AssertionError(first.toString(), first);
    }
  }

  /** Waits for a condition, unless a background thread fails first. */
  void waitFor(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(Duration.ofSeconds(45))
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
        .until(() -> !failures.isEmpty() || condition.call());
    requireNoFailure();
  }

  String read() throws IOException {
    return Files.readString(file);
  }
}
