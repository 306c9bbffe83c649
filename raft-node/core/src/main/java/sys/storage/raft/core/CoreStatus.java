package sys.storage.raft.core;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The state of a core between two steps.
 *
 * @param configurationIndex index of the effective configuration's entry; the compare-and-set token
 *     of membership changes
 * @param leaseValid whether a lease read would be answered now
 * @param peers progress of each other member; only on a leader
 * @param transferTarget the target of a leadership transfer in progress; only on a leader
 * @param removalConfirmed removed members that have told this leader that their removal is on their
 *     disk; only on a leader
 * @param diskStalled whether a write has been pending for ten election timeouts, in which case this
 *     node neither leads nor executes entries
 */
public record CoreStatus(
    Role role,
    long term,
    Optional<MemberId> leader,
    Configuration configuration,
    long configurationIndex,
    boolean configurationCommitted,
    long operatorEpoch,
    long firstIndex,
    long lastIndex,
    long lastTerm,
    long durableIndex,
    long commitIndex,
    long appliedIndex,
    long snapshotIndex,
    boolean leaseValid,
    List<PeerStatus> peers,
    Optional<MemberId> transferTarget,
    Set<MemberId> removalConfirmed,
    boolean diskStalled) {

  /** Whether this leader sends a snapshot, or the older part of its log to a learner. */
  public boolean sendsFromDisk() {
    for (PeerStatus peer : peers) {
      if ((peer.active() || peer.keptAfter().isPresent())
          && (peer.replication() == Replication.SNAPSHOT
              || (!peer.caughtUp() && !configuration.isVoter(peer.member())))) {
        return true;
      }
    }
    return false;
  }

  /** The replication state of a peer, as in the progress tracker of etcd-io/raft. */
  public enum Replication {
    PROBE,
    REPLICATE,
    SNAPSHOT
  }

  /**
   * @param matchIndex durable at the peer up to here
   * @param commitIndex the peer knows that everything up to here is committed
   * @param active heard from within the last election timeout
   * @param caughtUp active, and within the promotion lag: ready to become a voter
   * @param nanosSinceContact since the last message from the peer; -1 when there was none
   * @param keptAfter the index after which the log is kept, while the peer catches up from a
   *     snapshot. During the transfer, this is the snapshot's index
   */
  public record PeerStatus(
      MemberId member,
      Replication replication,
      long matchIndex,
      long commitIndex,
      boolean active,
      boolean caughtUp,
      long nanosSinceContact,
      OptionalLong keptAfter,
      Optional<Transfer> transfer) {}

  /**
   * A snapshot on its way to a peer.
   *
   * @param attempt 1, unless the peer had to start over with another snapshot
   */
  public record Transfer(long bytes, long totalBytes, long bytesPerSecond, int attempt) {}
}
