package sys.storage.raft.engine.storage;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;

/**
 * A step of a member's start that reads files. A step with gigabytes to read runs in its own
 * thread, beside the next step. A short step runs at once, so a simulation stays deterministic.
 */
public final class StartupRead<T> {

  static final long LONG_BYTES = 128 << 20;

  /** The work of a step. */
  @FunctionalInterface
  public interface Step<T> {
    T run() throws IOException;
  }

  private final CompletableFuture<T> result;

  private StartupRead(CompletableFuture<T> result) {
    this.result = result;
  }

  /**
   * Starts a step.
   *
   * @param bytes how much the step reads
   * @throws IOException when a short step fails
   */
  public static <T> StartupRead<T> start(String threadName, long bytes, Step<T> step)
      throws IOException {
    if (bytes <= LONG_BYTES) {
      return new StartupRead<>(CompletableFuture.completedFuture(run(step)));
    }
    var result = new CompletableFuture<T>();
    ThreadFallback.PROCESS.start(
        threadName,
        () -> {
          try {
            result.complete(run(step));
          } catch (IOException | RuntimeException | Error failure) {
            result.completeExceptionally(failure);
          }
        });
    return new StartupRead<>(result);
  }

  private static <T> T run(Step<T> step) throws IOException {
    try {
      return step.run();
    } catch (UncheckedIOException unread) {
      throw unread.getCause();
    }
  }

  /** Waits for the step, and throws what the step has thrown. */
  public T await() throws IOException {
    try {
      return result.join();
    } catch (CompletionException failure) {
      Throwables.throwIfInstanceOf(result.exceptionNow(), IOException.class);
      Throwables.throwIfUnchecked(result.exceptionNow());
      throw failure;
    }
  }
}
