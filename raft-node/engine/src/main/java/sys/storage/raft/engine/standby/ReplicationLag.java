package sys.storage.raft.engine.standby;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Measures how far a standby is behind, using only the standby's own clock. Each {@linkplain
 * PrimaryLogPage#confirmed confirmed} response carries the primary's applied index. Once the
 * standby has replicated up to that index, it has every write that was acknowledged before it sent
 * the request. Thread-safe.
 */
public final class ReplicationLag {

  private static final int MAX_SAMPLES = 1_000;

  private final Deque<Sample> waiting = new ArrayDeque<>();
  private long currentAtMillis;
  private long primaryRevision;

  private record Sample(UUID epoch, long index, long askedMillis) {}

  synchronized void answered(PrimaryLogPage page, long askedMillis) {
    primaryRevision = page.revision();
    if (page.confirmed()) {
      confirmed(page.epochs().id(), page.hash().appliedIndex(), page.revision(), askedMillis);
    }
  }

  /** Notes where the primary was when it was asked. An etcd's index is its revision. */
  public synchronized void confirmed(UUID epoch, long index, long revision, long askedMillis) {
    primaryRevision = revision;
    if (waiting.size() == MAX_SAMPLES) {
      waiting.removeLast();
    }
    waiting.addLast(new Sample(epoch, index, askedMillis));
  }

  /**
   * Returns the latest time at which the primary had no entry after the index, if that is known.
   */
  public synchronized OptionalLong currentAt(UUID epoch, long index) {
    return waiting.stream()
        .filter(sample -> sample.epoch.equals(epoch) && sample.index <= index)
        .mapToLong(Sample::askedMillis)
        .max();
  }

  public synchronized void copied(UUID epoch, long index) {
    currentAtMillis = currentAt(epoch, index).orElse(currentAtMillis);
    waiting.removeIf(sample -> !sample.epoch.equals(epoch) || sample.index <= index);
  }

  /**
   * Returns the standby's lag in milliseconds, or empty if the lag is unknown.
   *
   * @param recordedMillis when the standby was last up to date, as recorded in the log by previous
   *     leaders; 0 if nothing is recorded
   */
  public synchronized Optional<Long> millis(long recordedMillis, long nowMillis) {
    long since = Math.max(currentAtMillis, recordedMillis);
    return since == 0 ? Optional.empty() : Optional.of(Math.max(0, nowMillis - since));
  }

  public synchronized long revisions(long ownRevision) {
    return Math.max(0, primaryRevision - ownRevision);
  }
}
