package sys.storage.raft.node.backup;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits the rate of a transfer, so that members keep their disk and network. One thread. */
final class Pace {

  private final double bytesPerNano;
  private final LongSupplier clock;
  private long lastNanos;

  /**
   * @param mebibytesPerSecond 0 for no limit
   */
  Pace(int mebibytesPerSecond) {
    this(mebibytesPerSecond, System::nanoTime);
  }

  Pace(int mebibytesPerSecond, LongSupplier clock) {
    this.clock = clock;
    this.lastNanos = clock.getAsLong();
    this.bytesPerNano =
        mebibytesPerSecond == 0
            ? Double.POSITIVE_INFINITY
            : mebibytesPerSecond * (double) (1 << 20) / TimeUnit.SECONDS.toNanos(1);
  }

  /**
   * Waits until these bytes are within the rate. Idle time earns no credit: a member needs seconds
   * to save its snapshot, and the transfer would then start at full speed.
   */
  void passed(int bytes) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(lastNanos + (long) (bytes / bytesPerNano) - clock.getAsLong());
    lastNanos = clock.getAsLong();
  }
}
