package sys.storage.raft.engine.standby;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Reads a member's committed log for a standby. The member delays log compaction only for a standby
 * that is catching up from a snapshot.
 */
public final class CommittedLogReader {

  /**
   * The size limit of a page. It is small because a standby executes a whole page as one entry, and
   * reads on the standby are blocked during that time.
   */
  private static final int PAGE_BYTES = 1 << 20;

  private CommittedLogReader() {}

  /** A member's log, which may end with entries that are not committed. */
  public interface Log {

    /**
     * Reads at least one entry, and stops at the size limit or the last index.
     *
     * @return empty if the first entry is compacted
     */
    Optional<List<Entry>> read(long first, long last, int maxBytes);
  }

  /**
   * Returns the command with which a primary records a standby's call, unless that is recorded.
   *
   * @param term the primary's current term
   * @param standby the id of the calling cluster, if the call names it
   * @param newId supplies a random UUID
   */
  public static Optional<StandbyCommand> recordOfCall(
      ReadableState state, long term, Optional<UUID> standby, Supplier<UUID> newId) {
    Lineage lineage = state.lineage();
    if (!lineage.standing().acceptsWrites()) {
      return Optional.empty();
    }
    if (lineage.epochs().isEmpty()) {
      return lineage.standbyTerm() < term
          ? Optional.of(new StandbyCommand.StandbySeen(newId.get()))
          : Optional.empty();
    }
    return standby
        .filter(id -> !lineage.standbys().hasCalled(id, term))
        .map(StandbyCommand.StandbyCalled::new);
  }

  /**
   * Reads the next page of committed entries.
   *
   * @param epoch the standby's current epoch
   * @param after the standby's {@link ReplicationPosition#index}
   * @param confirmed see {@link PrimaryLogPage#confirmed}
   */
  public static PrimaryLogPage read(
      ReadableState state, Log log, UUID epoch, long after, boolean confirmed) {
    long revision = state.revision();
    StateHash hash = state.hash();
    // Stop at the applied index, so that only committed entries are sent (rule 26 in
    // docs/internals/protocol.md).
    long last = hash.appliedIndex();
    Optional<List<Entry>> entries =
        after >= last ? Optional.of(List.of()) : entries(state, log, epoch, after, last);
    // Read the lineage last, because the epoch may have ended while the entries were read.
    Lineage lineage = state.lineage();
    boolean continues = entries.isPresent() && isCurrent(epoch, lineage);
    PrimaryLogPage.Kind kind =
        continues ? PrimaryLogPage.Kind.ENTRIES : PrimaryLogPage.Kind.NO_ENTRIES;
    return new PrimaryLogPage(
        lineage.isSource() ? kind : PrimaryLogPage.Kind.NO_SOURCE,
        lineage.epochs(),
        confirmed,
        state.featureLevel(),
        revision,
        hash,
        continues
            ? entries.get().stream().map(ReplicatedSettings::withoutSecret).toList()
            : List.of());
  }

  private static Optional<List<Entry>> entries(
      ReadableState state, Log log, UUID epoch, long after, long last) {
    return after != ReplicationPosition.UNKNOWN && isCurrent(epoch, state.lineage())
        ? log.read(after + 1, last, PAGE_BYTES)
        : Optional.empty();
  }

  private static boolean isCurrent(UUID epoch, Lineage lineage) {
    return lineage.isSource() && lineage.epochs().id().equals(epoch);
  }
}
