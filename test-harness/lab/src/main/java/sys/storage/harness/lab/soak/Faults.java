package sys.storage.harness.lab.soak;

import java.util.List;
import java.util.concurrent.locks.Lock;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** Injects each kind of fault. Not thread-safe. */
final class Faults {

  private final Members members;
  private final NetworkFaults network;
  private final ProcessFaults processes;
  private final PlatformFaults platform;
  private final Elections elections;

  /**
   * Creates the injector for one cluster.
   *
   * @param scaling the lock that is held while the cluster is being scaled
   */
  Faults(Laboratory laboratory, Cluster cluster, Members members, Lock scaling) {
    this.members = members;
    this.network = new NetworkFaults(members);
    this.processes = new ProcessFaults(laboratory, members);
    this.platform = new PlatformFaults(laboratory, cluster, members, processes, scaling);
    this.elections = new Elections(members);
  }

  /**
   * Injects the fault of a card, and returns once its effect is verified.
   *
   * @throws sys.storage.harness.testbed.fault.FaultFailed if the fault has no effect, or cannot be
   *     injected now
   * @throws sys.storage.harness.testbed.cluster.StepFailed if the wait for the effect times out
   */
  ActiveFault begin(Deck.Card card) {
    var victims = Victims.among(members, card.choice());
    return switch (card.kind()) {
      case PARTITION -> network.partition(victims);
      case LEADER_PARTITION -> network.leaderPartition(victims);
      case PARTIAL_PARTITION -> network.partialPartition(victims);
      case ONE_WAY_PARTITION -> network.oneWayPartition(victims);
      case SHATTER -> network.shatter(victims);
      case DELAY -> network.delay(victims);
      case LOSS -> network.loss(victims);
      case DUPLICATION -> network.duplication(victims);
      case REORDERING -> network.reordering(victims);
      case SLOW_FSYNC -> network.slowFsync(victims);
      case FAILED_FSYNC -> processes.failFsync(victims.any());
      case KILL -> processes.kill(List.of(victims.any()));
      case LEADER_KILL -> processes.kill(List.of(victims.leader()));
      case MINORITY_KILL -> processes.kill(victims.minority());
      case ALL_KILL -> processes.kill(victims.all());
      case PAUSE -> processes.pause(victims.any());
      case LEADER_PAUSE -> processes.pause(victims.leader());
      case ELECTIONS -> elections.handOn();
      case OPERATOR_KILL -> platform.killOperator();
      case POD_KILL -> platform.killPod(victims.any());
      case WIPE -> platform.wipe(victims);
    };
  }
}
