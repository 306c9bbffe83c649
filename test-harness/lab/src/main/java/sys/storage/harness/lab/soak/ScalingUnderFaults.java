package sys.storage.harness.lab.soak;

import static sys.storage.harness.lab.soak.FaultKind.ALL_KILL;
import static sys.storage.harness.lab.soak.FaultKind.KILL;
import static sys.storage.harness.lab.soak.FaultKind.LEADER_KILL;
import static sys.storage.harness.lab.soak.FaultKind.LEADER_PARTITION;
import static sys.storage.harness.lab.soak.FaultKind.LEADER_PAUSE;
import static sys.storage.harness.lab.soak.FaultKind.MINORITY_KILL;
import static sys.storage.harness.lab.soak.FaultKind.ONE_WAY_PARTITION;
import static sys.storage.harness.lab.soak.FaultKind.PARTIAL_PARTITION;
import static sys.storage.harness.lab.soak.FaultKind.PARTITION;
import static sys.storage.harness.lab.soak.FaultKind.PAUSE;
import static sys.storage.harness.lab.soak.FaultKind.SHATTER;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.Sideline;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * A short part of the soak test, for a caller that brings its own load. It scales a cluster 3 -> 5
 * -> 3 once, and meanwhile kills, pauses and partitions members.
 */
public final class ScalingUnderFaults {

  static final List<List<FaultKind>> SUITS =
      List.of(
          List.of(KILL, LEADER_KILL, MINORITY_KILL, ALL_KILL),
          List.of(PAUSE, LEADER_PAUSE),
          List.of(PARTITION, LEADER_PARTITION, PARTIAL_PARTITION, ONE_WAY_PARTITION, SHATTER));

  private static final Duration FAULTS_LIMIT = Duration.ofMinutes(3);
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final Events events;

  /**
   * Prepares the faults for a cluster of three ready members.
   *
   * @param journal receives the time of each fault and scaling step
   */
  public ScalingUnderFaults(
      Laboratory laboratory,
      Cluster cluster,
      Members members,
      HistoryRecorder journal,
      Terminal terminal) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    this.members = members;
    this.events = new Events(journal, terminal);
  }

  /**
   * Injects faults until the scaling is complete, and until a kill, a pause and a partition have
   * taken effect. The cluster has three ready members and no fault on return.
   *
   * @return the faults that took effect, in words
   * @throws StepFailed if the cluster does not scale or recover, or a suit of faults has no effect
   */
  public String run(long seed) {
    var lock = new ReentrantLock(true);
    var faults = new Faults(laboratory, cluster, members, lock);
    Patience patience = Patience.of(FAULTS_LIMIT);
    try (var scaling =
        new Sideline("scaling", new Scaling(cluster, events, lock, seed)::outAndIn)) {
      new Disturbance(faults, new Deck(seed, SUITS), events)
          .run(() -> scaling.runs() || !(eachSuitTookEffect() || patience.isExhausted()));
      scaling.await();
    }
    if (!eachSuitTookEffect()) {
      throw new StepFailed(
          "a kill, a pause and a partition: not within %s; %s"
              .formatted(patience, events.ineffective()));
    }
    new Network(members).heal();
    cluster.awaitReady(Scaling.FEW, RECOVERY_LIMIT);
    return "%d faults (%s) while scaling 3 -> 5 -> 3"
        .formatted(
            events.faultsMade(),
            new TreeMap<>(events.faults())
                .entrySet().stream()
                    .map(kind -> kind.getValue() + " " + kind.getKey())
                    .collect(Collectors.joining(", ")));
  }

  private boolean eachSuitTookEffect() {
    return SUITS.stream().allMatch(suit -> suit.stream().anyMatch(events.faults()::containsKey));
  }
}
