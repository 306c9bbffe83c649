package sys.storage.raft.node.state.lineage;

import java.util.List;
import java.util.UUID;
import sys.storage.raft.core.log.Entry;

/**
 * A command that a cluster proposes as a standby, or for its standbys. Each command states its
 * precondition, and has no effect once that no longer holds.
 */
public sealed interface StandbyCommand {

  /** A request of the operator. */
  sealed interface RoleChange extends StandbyCommand {
    /** The {@link ClusterRoleState#version} that the operator saw. */
    long roleVersion();
  }

  /** A command that brings the primary's data to a standby. */
  sealed interface Copying extends StandbyCommand {}

  /** Stops accepting writes, and starts copying. */
  record Follow(long roleVersion) implements RoleChange {}

  /** Starts a promotion, which {@link TakeOver} completes. */
  record Promote(long roleVersion) implements RoleChange {}

  /**
   * Makes a standby the primary.
   *
   * @param cluster the id of this cluster
   * @param epoch a new id for the epoch
   * @param wallNanos since 1970; see rule 22 for the revisions that are skipped
   * @param hasAccess whether the leader knows how to reach a primary
   */
  record TakeOver(long roleVersion, UUID cluster, UUID epoch, long wallNanos, boolean hasAccess)
      implements StandbyCommand {}

  /**
   * Ends the primary's epoch, because a standby is taking over or has done so.
   *
   * @param successor the id of the standby's cluster
   * @param origin see {@link EpochHistory#origin}
   * @param number of the epoch that the standby starts
   */
  record HandOver(UUID successor, UUID origin, long number) implements StandbyCommand {

    /** Whether this command ends the current one of the given epochs. */
    public boolean ends(EpochHistory epochs) {
      return !epochs.isEmpty() && origin.equals(epochs.origin()) && number > epochs.number();
    }
  }

  /** Records that the former primary accepts no more writes. */
  record FormerFenced(UUID epoch) implements StandbyCommand {}

  /**
   * Records that a standby has contacted the primary.
   *
   * @param firstEpoch a new id, which is used if the cluster has no epoch yet
   */
  record StandbySeen(UUID firstEpoch) implements StandbyCommand {}

  /**
   * Executes committed entries of the primary.
   *
   * @param currentAtMillis see {@link ReplicationPosition#currentAtMillis}
   * @param entries consecutive, and at least one
   */
  record Copy(UUID epoch, long currentAtMillis, List<Entry> entries) implements Copying {
    public Copy {
      entries = List.copyOf(entries);
    }
  }

  /** Continues with the log of the cluster that has taken over without loss. */
  record EnterEpoch(EpochHistory epochs) implements Copying {}

  /**
   * Stores a part of the body of the primary's snapshot.
   *
   * @param load identifies one attempt to load a snapshot
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record LoadPart(UUID load, long offset, byte[] bytes) implements Copying {}

  /**
   * Replaces the data with the snapshot that the parts have delivered.
   *
   * @param index the snapshot's index in the primary's log
   * @param logTimeMillis the primary's log time at that index
   */
  record LoadEnd(UUID load, long bytes, long index, long logTimeMillis) implements Copying {}
}
