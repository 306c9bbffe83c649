package sys.storage.raft.engine.state.standby.lineage;

import java.util.List;
import java.util.UUID;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;

/**
 * A command for replication between clusters, which a standby or a primary proposes to its own log.
 * Each command carries a precondition, and has no effect if the precondition no longer holds when
 * the command is executed.
 */
public sealed interface StandbyCommand {

  /** A role change that the operator or the leader requested. */
  sealed interface RoleChange extends StandbyCommand {
    /** The {@link ClusterRoleState#version} that the requester saw. */
    long roleVersion();
  }

  /** A command that brings the primary's data to a standby. */
  sealed interface Copying extends StandbyCommand {}

  /** Makes the cluster a standby: it stops accepting writes, and copies a primary's log. */
  record Follow(long roleVersion) implements RoleChange {}

  /** Starts a promotion, which {@link TakeOver} completes. */
  record Promote(long roleVersion) implements RoleChange {}

  /**
   * Makes a standby the primary.
   *
   * @param cluster the id of this cluster
   * @param epoch a new id for the epoch
   * @param wallNanos the current time in nanoseconds since 1970. It determines which revisions are
   *     skipped if the primary has not handed over to this cluster (rule 22 in
   *     docs/internals/protocol.md)
   * @param hasAccess whether the leader has been given the settings for connecting to a primary
   */
  record TakeOver(long roleVersion, UUID cluster, UUID epoch, long wallNanos, boolean hasAccess)
      implements StandbyCommand {}

  /**
   * Ends the primary's epoch, because a standby is taking over or has done so.
   *
   * @param successor the id of the standby's cluster
   * @param origin see {@link EpochHistory#origin}
   * @param number the number of the epoch that the standby starts
   */
  record HandOver(UUID successor, UUID origin, long number) implements StandbyCommand {

    /** Whether this command ends the current epoch of the given epoch history. */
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
   * Records which standby has contacted the primary.
   *
   * @param standby the id of the standby's cluster
   */
  record StandbyCalled(UUID standby) implements StandbyCommand {}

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

  /** Switches a standby to the log of a new primary that took over without losing any write. */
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

  /**
   * A command of a standby whose primary is an etcd. Requires {@link FeatureLevel#ETCD_PRIMARY}.
   */
  sealed interface OfEtcd extends StandbyCommand {

    /** The {@link EtcdSource#version} that the leader saw before it asked etcd. */
    long version();
  }

  /**
   * Executes revisions of etcd, and changes of its leases.
   *
   * @param currentAtMillis see {@link ReplicationPosition#currentAtMillis}
   * @param batch an encoded {@code EtcdBatch}
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record CopyEtcd(long version, long currentAtMillis, byte[] batch) implements OfEtcd {}

  /** Like {@link CopyEtcd}, for a batch so large that {@link LoadPart}s have delivered it. */
  record CopyEtcdParts(long version, long currentAtMillis, UUID load, long bytes)
      implements OfEtcd {}

  /** Records during a promotion that etcd's writes are stopped, and that the copy is complete. */
  record SealEtcd(long roleVersion, long version, List<String> memberUrls) implements OfEtcd {

    public SealEtcd {
      memberUrls = List.copyOf(memberUrls);
    }
  }

  /**
   * Starts the promotion again with a new role version, and without the seal, because etcd may have
   * changed. Requires {@link FeatureLevel#ETCD_PRIMARY}.
   */
  record RestartSwitch(long roleVersion) implements RoleChange {}

  /**
   * Makes the standby the primary, provided that its copy is still sealed. {@link TakeOver} forces
   * the promotion.
   *
   * @param epoch a new id for the epoch
   */
  record TakeOverEtcd(long version, UUID epoch) implements OfEtcd {}

  /**
   * Replaces the findings about etcd. It raises the cluster to {@link FeatureLevel#ETCD_FINDINGS},
   * which all members must therefore support.
   *
   * @param version see {@link OfEtcd#version}
   */
  record RecordEtcdFindings(long version, EtcdFindings findings) implements StandbyCommand {}
}
