package sys.storage.raft.tools.command;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/**
 * Prints the progress of a task every few seconds. Nothing is printed for a task that ends within
 * the first interval.
 */
final class ProgressPrinter implements ProgressListener {

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final PrintWriter out;
  private final LongSupplier clock;
  private long told;

  /**
   * Starts the first interval.
   *
   * @param clock returns the time in nanoseconds
   */
  ProgressPrinter(PrintWriter out, LongSupplier clock) {
    this.out = out;
    this.clock = clock;
    this.told = clock.getAsLong();
  }

  @Override
  public void at(String work, long done, long total) {
    long now = clock.getAsLong();
    if (now - told >= INTERVAL_NANOS) {
      told = now;
      out.printf("%s: %d %%%n", work, total == 0 ? 0 : 100 * done / total);
      out.flush();
    }
  }
}
