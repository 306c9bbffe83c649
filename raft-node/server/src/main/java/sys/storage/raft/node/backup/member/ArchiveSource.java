package sys.storage.raft.node.backup.member;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.node.member.MemberListener;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.storage.NodeStorage;
import sys.storage.raft.node.storage.WriteResult;

/** A member's side of the log archive: committed entries with their times. Thread-safe. */
public final class ArchiveSource implements MemberListener {

  private static final int PAGE_BYTES = 2 << 20;

  private final EntryAgeEstimator ages = new EntryAgeEstimator();
  private volatile Optional<NodeStorage> storage = Optional.empty();
  private volatile long archivedUntilMillis;

  @Override
  public void started(RaftCore core, NodeStorage opened) {
    storage = Optional.of(opened);
  }

  @Override
  public void turned(List<Event> events, Effects effects) {}

  @Override
  public void written(List<PersistBatch> batches, WriteResult result, long nanos) {
    for (PersistBatch batch : batches) {
      if (!batch.entries().isEmpty()) {
        ages.arrived(batch.entries().getLast(), (System.nanoTime() - nanos) / 1_000_000);
      }
    }
  }

  /**
   * Reads the committed entries after an index.
   *
   * @param confirmed see {@link LogPage#confirmed}
   * @return empty when the next entry was compacted
   */
  public Optional<LogPage> read(RaftMember member, long after, boolean confirmed) {
    // A member executes only entries that are committed and on its own disk.
    long last = member.state().appliedIndex();
    if (after >= last) {
      return Optional.of(
          new LogPage(member.clusterId(), true, confirmed, Instant.EPOCH, List.of()));
    }
    List<Entry> read;
    try {
      read = storage.orElseThrow().log().read(after + 1, last, PAGE_BYTES);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    long term = read.getFirst().term();
    List<Entry> entries = read.stream().takeWhile(entry -> entry.term() == term).toList();
    long ageMillis = ages.ageMillis(entries.getLast(), System.nanoTime() / 1_000_000);
    return Optional.of(
        new LogPage(
            member.clusterId(),
            entries.getLast().index() == last,
            confirmed,
            Instant.now().minusMillis(ageMillis),
            entries));
  }

  /**
   * Records the progress that the archiver reports. The member exports this as a metric, so that
   * the metric is available even when the archiver's pod is gone.
   */
  public void archivedUntil(long epochMillis) {
    archivedUntilMillis = epochMillis;
  }

  /** The archive has all writes before this time, in seconds since 1970; 0 when unknown. */
  public double archivedUntilSeconds() {
    return archivedUntilMillis / 1e3;
  }
}
