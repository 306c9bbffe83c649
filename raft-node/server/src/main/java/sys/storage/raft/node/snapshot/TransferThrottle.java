package sys.storage.raft.node.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits the rate of a transfer, so that members keep their disk and network. One thread. */
public final class TransferThrottle {

  /** The rate that stands for no limit. */
  public static final int UNLIMITED = 0;

  private final int mebibytesPerSecond;
  private final double bytesPerNano;
  private final LongSupplier clock;
  private long lastNanos;

  /**
   * @param mebibytesPerSecond or {@link #UNLIMITED}
   */
  public TransferThrottle(int mebibytesPerSecond) {
    this(mebibytesPerSecond, System::nanoTime);
  }

  TransferThrottle(int mebibytesPerSecond, LongSupplier clock) {
    this.mebibytesPerSecond = mebibytesPerSecond;
    this.clock = clock;
    this.lastNanos = clock.getAsLong();
    this.bytesPerNano =
        mebibytesPerSecond == UNLIMITED
            ? Double.POSITIVE_INFINITY
            : mebibytesPerSecond * (double) (1 << 20) / TimeUnit.SECONDS.toNanos(1);
  }

  /** The rate, or {@link #UNLIMITED}. */
  public int mebibytesPerSecond() {
    return mebibytesPerSecond;
  }

  /**
   * Waits until these bytes are within the rate. Idle time earns no credit: a member needs seconds
   * to save its snapshot, and the transfer would then start at full speed.
   */
  public void passed(int bytes) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(lastNanos + (long) (bytes / bytesPerNano) - clock.getAsLong());
    lastNanos = clock.getAsLong();
  }
}
