package sys.storage.raft.engine.admin.export;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.RaftCore;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.WriteResult;

/** A member's side of the log archive: committed entries with their times. Thread-safe. */
public final class ArchiveSource implements MemberListener {

  private final EntryAgeEstimator ages = new EntryAgeEstimator();
  private volatile Optional<NodeStorage> storage = Optional.empty();
  private volatile Optional<Report> report = Optional.empty();

  private volatile long deliveredIndex;

  /** An archiver asks twice a second. */
  private static final long READER_NANOS = 3_000_000_000L;

  private record Report(ArchiverProgress progress, long receivedNanos) {}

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

  /** See {@link LogPageReader#read}. */
  public LogAnswer read(
      RaftMember member, long after, Optional<LogMark> expected, boolean confirmed) {
    long applied = member.state().appliedIndex();
    LogAnswer answer =
        LogPageReader.read(
            new MemberLog(member, storage.orElseThrow(), ages), after, expected, confirmed);
    if (answer instanceof LogPage page) {
      deliveredIndex = after + page.entries().size();
      member.logExported(after, page.entries().size(), after + page.entries().size() >= applied);
    }
    return answer;
  }

  /** Returns whether an entry is in this member's committed log, or empty if it cannot tell. */
  public Optional<Boolean> has(RaftMember member, LogMark entry, boolean confirmed) {
    var log = new MemberLog(member, storage.orElseThrow(), ages);
    long last = log.appliedIndex();
    Optional<LogAnswer> refusal = LogPageReader.refusal(log, entry, last, confirmed);
    if (refusal.isEmpty()) {
      return Optional.of(true).filter(_ -> entry.index() <= last);
    }
    return Optional.of(false).filter(_ -> refusal.get() == LogAnswer.Refusal.OTHER_HISTORY);
  }

  private record MemberLog(RaftMember member, NodeStorage storage, EntryAgeEstimator ages)
      implements LogPageReader.Log {

    @Override
    public UUID clusterId() {
      return member.clusterId();
    }

    @Override
    public long appliedIndex() {
      return member.state().appliedIndex();
    }

    @Override
    public SnapshotMetadata newestSnapshot() {
      return storage.newestSnapshot();
    }

    @Override
    public Optional<List<Entry>> read(long first, long last, int maxBytes) {
      try {
        return Optional.of(storage.log().read(first, last, maxBytes));
      } catch (IllegalArgumentException _) {
        return Optional.empty();
      }
    }

    @Override
    public Instant created(Entry entry) {
      return Instant.now().minusMillis(ages.ageMillis(entry, System.nanoTime() / 1_000_000));
    }
  }

  /**
   * Records the progress that the archiver reports. The member publishes it in its status and as a
   * metric, so that the archive's delay is known even when the archiver's pod is gone.
   */
  public void reported(ArchiverProgress progress) {
    report = Optional.of(new Report(progress, System.nanoTime()));
  }

  /** Whether an archiver reads from this member. */
  public boolean hasReader() {
    return report
        .filter(last -> System.nanoTime() - last.receivedNanos() < READER_NANOS)
        .isPresent();
  }

  public boolean hasDelivered(long index) {
    return deliveredIndex >= index;
  }

  /** The progress of the archive; empty if no archiver has reported any. */
  public Optional<NodeStatus.Archive> status() {
    return report.map(last ->
        new NodeStatus.Archive(
            last.progress().archiver(),
            last.progress().until().toString(),
            last.progress().delay().plusNanos(System.nanoTime() - last.receivedNanos()).toMillis(),
            last.progress().missingKey()));
  }

  /** The archive has all writes before this time, in seconds since 1970; 0 when unknown. */
  public double archivedUntilSeconds() {
    return report.map(last -> last.progress().until().toEpochMilli() / 1e3).orElse(0.0);
  }
}
