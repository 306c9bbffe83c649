package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.util.Optional;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Makes a former primary stop accepting writes after a standby was promoted without its consent
 * (rule 28 in docs/internals/protocol.md).
 */
public final class Fencing {

  private Fencing() {}

  /**
   * The new primary's side: tells the former primary about the new epoch, and records its answer.
   *
   * @throws IOException when the former primary has not confirmed
   */
  public static void fence(LocalClusterAccess cluster, PrimaryClient former)
      throws IOException, InterruptedException {
    Lineage lineage = cluster.state().lineage();
    EpochHistory epochs = lineage.epochs();
    if (!lineage.mustFenceFormer()) {
      return;
    }
    if (!former.handOver(
        new StandbyCommand.HandOver(cluster.id(), epochs.origin(), epochs.number()))) {
      throw new IOException(
          "the former primary was promoted too, and both clusters accept writes: make one of them"
              + " a standby");
    }
    cluster.execute(new StandbyCommand.FormerFenced(epochs.id()));
  }

  /**
   * Explains why a primary must not become a standby of the cluster at some endpoints. Both would
   * refuse writes if that cluster is its predecessor (rule 35 in docs/internals/protocol.md).
   *
   * @return empty if the cluster may follow
   */
  public static Optional<String> objectionToFollowing(Lineage lineage, PrimaryClient other)
      throws InterruptedException {
    if (!lineage.standing().acceptsWrites() || lineage.epochs().latest().size() < 2) {
      return Optional.empty();
    }
    String doubt;
    try {
      PrimaryLogPage page = other.read(lineage.epochs().id(), ReplicationPosition.UNKNOWN);
      if (lineage.epochs().hasLeft(page.epochs())) {
        return Optional.of(
            "this cluster has taken over from the cluster at the endpoints, and stays the primary:"
                + " remove replicaOf, also from the manifest that was applied");
      }
      if (page.confirmed()) {
        return Optional.empty();
      }
      doubt = "its member has no leader";
    } catch (IOException e) {
      doubt = String.valueOf(e.getMessage());
    }
    return Optional.of(
            ("this cluster was promoted, and stays the primary until the cluster at the endpoints"
                    + " shows that it is not the former primary (%s)")
                .formatted(doubt))
        .filter(_ -> lineage.promotion().isPresent());
  }

  /**
   * Explains why a cluster must not become a standby of an etcd. A primary with data could never
   * copy that etcd, and would only stop serving its clients.
   *
   * @return empty if the cluster may follow
   */
  public static Optional<String> objectionToFollowingEtcd(ReadableState state) {
    Lineage lineage = state.lineage();
    if (lineage.role().copies()) {
      return Optional.empty();
    }
    if (lineage.etcd().isPresent()) {
      return Optional.of(
          "this cluster has taken over from etcd, and stays the primary: remove replicaOf, also from the manifest that was applied. To move back, use raft-node export");
    }
    return Optional.of(
            "this cluster has data of its own, and stays the primary: create a new cluster to follow etcd")
        .filter(_ -> state.revision() > 0);
  }

  /** The former primary's side: see {@link PrimaryClient#handOver}. */
  public static boolean handOver(LocalClusterAccess cluster, StandbyCommand.HandOver request)
      throws IOException, InterruptedException {
    // The request goes through the log even if it has no effect, so that the response is never
    // based on stale state.
    cluster.execute(request);
    Lineage lineage = cluster.state().lineage();
    return !lineage.standing().acceptsWrites()
        || !lineage.epochs().origin().equals(request.origin());
  }

  /** Keeps etcd's clients from getting an empty store, even in a forced switch. */
  public static Optional<String> objectionToReplacingEtcd(ReadableState state) {
    return state.revision() == 0 && state.lineage().etcd().isEmpty()
        ? Optional.of(
            "the cluster has no copy of etcd yet, so it would take over empty: keep etcd running until raft-node etcd status shows a copy. If etcd is lost, restore its snapshot into a new cluster")
        : Optional.empty();
  }
}
