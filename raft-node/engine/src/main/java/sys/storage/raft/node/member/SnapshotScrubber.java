package sys.storage.raft.node.member;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.disk.DiskTrouble;

/**
 * Verifies the newest snapshot in the background. Damage must be found while the member runs,
 * because only a running member can write the snapshot again.
 */
public final class SnapshotScrubber implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SnapshotScrubber.class);

  /** The average rate of reading. A larger snapshot is verified less often. */
  private static final long BYTES_PER_SECOND = 1 << 20;

  private final RaftNode node;
  private final Duration interval;
  private final CountDownLatch closed = new CountDownLatch(1);
  private long verifiedNanos = System.nanoTime();

  private SnapshotScrubber(RaftNode node, Duration interval) {
    this.node = node;
    this.interval = interval;
  }

  /**
   * Starts the verifications, which end with {@link #close}.
   *
   * @param interval the shortest time between two verifications
   */
  public static SnapshotScrubber start(RaftNode node, Duration interval) {
    var scrubber = new SnapshotScrubber(node, interval);
    // A virtual thread would occupy its carrier while the disk hangs.
    Thread.ofPlatform().name("snapshot-scrubber").daemon().start(scrubber::run);
    return scrubber;
  }

  private void run() {
    try {
      while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
        node.member().filter(this::isDue).ifPresent(this::verify);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isDue(RaftMember member) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - verifiedNanos);
    return seconds >= member.newestSnapshot().sizeBytes() / BYTES_PER_SECOND;
  }

  private void verify(RaftMember member) {
    try {
      var _ = member.repairSnapshot();
    } catch (IOException e) {
      log.warn("cannot verify the newest snapshot: {}", DiskTrouble.of(e));
    }
    verifiedNanos = System.nanoTime();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
