package sys.storage.raft.engine.admin.export;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

/** Reads a member's committed log for the archive. The simulator runs this class too. */
public final class LogPageReader {

  private static final int PAGE_BYTES = 2 << 20;

  private LogPageReader() {}

  /** What a member knows about its log. */
  public interface Log {

    UUID clusterId();

    /** A member applies only entries that are committed and on its own disk. */
    long appliedIndex();

    SnapshotMetadata newestSnapshot();

    /** Reads at least one entry. Returns empty if the first one is compacted. */
    Optional<List<Entry>> read(long first, long last, int maxBytes);

    /** Returns when the leader created an entry. The result may be too late, but not too early. */
    Instant created(Entry entry);
  }

  /**
   * Reads the committed entries after an index.
   *
   * @param expected the caller's entry at that index, if the entries must continue the caller's log
   * @param confirmed see {@link LogPage#confirmed}; must have been determined before this call
   */
  public static LogAnswer read(Log log, long after, Optional<LogMark> expected, boolean confirmed) {
    long last = log.appliedIndex();
    Optional<LogAnswer> refusal = expected.flatMap(mark -> refusal(log, mark, last, confirmed));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (after >= last) {
      return new LogPage(log.clusterId(), true, confirmed, Instant.EPOCH, List.of());
    }
    Optional<List<Entry>> read = log.read(after + 1, last, PAGE_BYTES);
    if (read.isEmpty()) {
      return LogAnswer.Refusal.COMPACTED;
    }
    long term = read.get().getFirst().term();
    List<Entry> entries =
        read.get().stream()
            .takeWhile(entry -> entry.term() == term)
            .map(ReplicatedSettings::withoutSecret)
            .toList();
    Entry newest = entries.getLast();
    return new LogPage(
        log.clusterId(), newest.index() == last, confirmed, log.created(newest), entries);
  }

  /** Implements rule 31 in docs/internals/protocol.md. */
  static Optional<LogAnswer> refusal(Log log, LogMark expected, long last, boolean confirmed) {
    if (expected.index() > last) {
      // A confirmed member has every committed entry. Any other member may only be behind.
      return confirmed ? Optional.of(LogAnswer.Refusal.OTHER_HISTORY) : Optional.empty();
    }
    SnapshotMetadata snapshot = log.newestSnapshot();
    Optional<LogMark> own =
        snapshot.index() == expected.index()
            ? Optional.of(LogMark.of(snapshot))
            : log.read(expected.index(), expected.index(), 0).map(it -> LogMark.of(it.getFirst()));
    if (own.isEmpty()) {
      return Optional.of(LogAnswer.Refusal.COMPACTED);
    }
    return own.get().equals(expected)
        ? Optional.empty()
        : Optional.of(LogAnswer.Refusal.OTHER_HISTORY);
  }
}
