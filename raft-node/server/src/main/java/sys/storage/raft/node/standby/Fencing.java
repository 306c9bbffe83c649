package sys.storage.raft.node.standby;

import java.io.IOException;
import sys.storage.raft.node.state.lineage.EpochHistory;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.lineage.StandbyCommand;

/**
 * Makes a former primary stop accepting writes after a standby was promoted without its consent
 * (rule 28 in docs/protocol.md).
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
}
