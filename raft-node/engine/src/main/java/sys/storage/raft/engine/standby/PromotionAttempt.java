package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** One attempt of a standby's leader to complete a promotion. Not thread-safe. */
public final class PromotionAttempt {

  /** How long a standby waits before it may take over without the primary's consent. */
  public static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The standby catches up for at most this long before it asks the primary to stop writes. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final LocalClusterAccess cluster;
  private final long roleVersion;
  private final long begunNanos;
  private long progressNanos;

  /** How many calls in a row have found no primary. */
  private int callsWithoutPrimary;

  private long firstOfThoseCallsNanos;
  private boolean primaryIsGone;

  /**
   * The epoch that the primary has agreed to end. The primary may start another epoch during the
   * promotion, and must then be asked again.
   */
  private Optional<UUID> endedEpoch = Optional.empty();

  public PromotionAttempt(LocalClusterAccess cluster, long roleVersion) {
    this.cluster = cluster;
    this.roleVersion = roleVersion;
    this.begunNanos = cluster.nanos();
    this.progressNanos = begunNanos;
  }

  boolean isOf(Lineage lineage) {
    return lineage.standing().version() == roleVersion;
  }

  /** Whether the standby has the primary's last write, or may take over without it (rule 34). */
  boolean isDue(Lineage lineage, PromotionMode mode) {
    return lineage.successor().equals(Optional.of(cluster.id()))
        || switch (mode) {
          case PLANNED -> false;
          case AUTOMATIC -> primaryIsGone;
          case FORCED -> cluster.nanos() - progressNanos > PATIENCE_NANOS;
        };
  }

  /** Notes an answer from a cluster that may still accept writes. */
  void primaryAnswered() {
    callsWithoutPrimary = 0;
    primaryIsGone = false;
  }

  /** Notes a call that got no answer, or an answer from a cluster that is not the primary. */
  void foundNoPrimary(long askedNanos, int endpoints) {
    if (callsWithoutPrimary++ == 0) {
      firstOfThoseCallsNanos = askedNanos;
    }
    primaryIsGone =
        callsWithoutPrimary > endpoints
            && cluster.nanos() - firstOfThoseCallsNanos > PATIENCE_NANOS;
  }

  public void complete(boolean hasAccess) throws IOException, InterruptedException {
    cluster.execute(
        new StandbyCommand.TakeOver(
            roleVersion, cluster.id(), cluster.newId(), cluster.wallNanos(), hasAccess));
  }

  void loadedPart() {
    progressNanos = cluster.nanos();
  }

  /**
   * Asks the primary to hand over, once the standby is close behind it.
   *
   * @param advanced whether the last page had entries
   * @param caughtUp whether the last page reached the end of the primary's log
   */
  void copied(PrimaryClient primary, EpochHistory epochs, boolean advanced, boolean caughtUp)
      throws IOException, InterruptedException {
    if (endedEpoch.equals(Optional.of(epochs.id()))) {
      // The primary's log may keep growing even though its epoch has ended. New entries therefore
      // extend the wait only if the standby is still working through a backlog.
      progressNanos = advanced && !caughtUp ? cluster.nanos() : progressNanos;
    } else if (caughtUp || cluster.nanos() - begunNanos > CATCH_UP_NANOS) {
      var request = new StandbyCommand.HandOver(cluster.id(), epochs.origin(), epochs.number() + 1);
      if (primary.handOver(request)) {
        endedEpoch = Optional.of(epochs.id());
        progressNanos = cluster.nanos();
      }
    }
  }
}
