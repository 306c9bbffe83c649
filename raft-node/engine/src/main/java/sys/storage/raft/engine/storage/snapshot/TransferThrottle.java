package sys.storage.raft.engine.storage.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the rate of a transfer, so that it does not use up the members' disk and network
 * bandwidth. Not thread-safe.
 */
public final class TransferThrottle {

  /** The rate that stands for no limit. */
  public static final int UNLIMITED = 0;

  private final int mebibytesPerSecond;
  private final double bytesPerNano;
  private final LongSupplier clock;
  private long lastNanos;

  /**
   * @param mebibytesPerSecond the rate limit, or {@link #UNLIMITED}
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
   * Sleeps as long as necessary to keep the transfer of these bytes within the rate limit. Idle
   * time does not allow a later burst. Otherwise a transfer would start at full speed, because it
   * first waits several seconds for the member to save its snapshot.
   */
  public void passed(int bytes) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(lastNanos + (long) (bytes / bytesPerNano) - clock.getAsLong());
    lastNanos = clock.getAsLong();
  }
}
