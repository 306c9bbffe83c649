package sys.storage.raft.engine.resources.fallback;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Works on a file system other than the data volume, in a thread of its own. If that file system
 * hangs, the first callers wait for a second, and later ones fail at once until it answers again.
 * Thread-safe.
 */
public final class BoundedIo {
  private static final int SLICE_MILLIS = 100;
  private static final int SLICES = 10;

  /** An operation may still run after its caller has given up, so it must own its buffers. */
  @FunctionalInterface
  public interface Operation<T> {
    T run() throws IOException;
  }

  private final String subject;
  private final ThreadPoolExecutor thread;
  private final AtomicLong finished = new AtomicLong();
  private volatile long stuckAt = -1;

  /**
   * @param subject what an error calls the file or directory
   */
  public BoundedIo(String subject) {
    this.subject = subject;
    thread =
        new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("bounded-io").factory());
  }

  public <T> T call(Operation<T> operation) throws IOException {
    long seen = finished.get();
    if (seen != stuckAt) {
      Future<T> result = submit(operation);
      // Counting slices keeps a pause of this process from being blamed on the file system.
      int silent = 0;
      while (silent < SLICES) {
        try {
          return Objects.requireNonNull(
              Uninterruptibles.getUninterruptibly(result, SLICE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
          long now = finished.get();
          silent = now == seen ? silent + 1 : 0;
          seen = now;
        } catch (ExecutionException e) {
          Throwable cause = Objects.requireNonNull(e.getCause());
          Throwables.throwIfUnchecked(cause);
          throw (IOException) cause;
        }
      }
      result.cancel(false);
      stuckAt = seen;
    }
    throw new IOException("the file system of %s does not answer".formatted(subject));
  }

  /** Runs an operation after all earlier ones, however long that takes. */
  public <T> Future<T> submit(Operation<T> operation) {
    var result = new FutureTask<>(operation::run);
    Runnable task =
        () -> {
          result.run();
          finished.incrementAndGet();
        };
    try {
      thread.execute(task);
    } catch (OutOfMemoryError _) {
      thread.remove(task);
      task.run(); // The system refuses the thread.
    }
    return result;
  }
}
