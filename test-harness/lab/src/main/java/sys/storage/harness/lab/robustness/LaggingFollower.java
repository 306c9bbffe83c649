package sys.storage.harness.lab.robustness;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.harness.bench.compare.Metrics;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.DirectReach;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.CoreOptions;

/**
 * A fault that forces a snapshot transfer. A follower is cut off until the other members have
 * dropped the entries that it lacks. Its clients stay connected, so their watches meet the
 * snapshot.
 */
final class LaggingFollower {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PARTITION_TTL = Duration.ofMinutes(10);

  /** The entries that a member keeps behind a snapshot, whatever its election timeout. */
  private static final long KEPT_ENTRIES =
      CoreOptions.withElectionTimeoutMillis(500).trailingEntries();

  /** Allows for entries that were on their way when the partition began. */
  private static final long MARGIN_ENTRIES = 1_000;

  private final Members members;

  private LaggingFollower(Members members) {
    this.members = members;
  }

  /**
   * Injects the fault, ends it, and returns what has happened, in words.
   *
   * @throws StepFailed if the follower installs no snapshot
   */
  static String inject(Laboratory laboratory, Cluster cluster) {
    // This fault pauses no member, so a slow answer means only that the machine is busy.
    try (var members =
        new Members(cluster, laboratory.reach(), laboratory.processes(), Members.PATIENT)) {
      return new LaggingFollower(members).run();
    }
  }

  private String run() {
    List<MemberView> all = members.observe();
    MemberView follower = all.stream().filter(it -> !it.leads()).toList().getLast();
    List<String> others =
        all.stream().map(MemberView::name).filter(it -> !it.equals(follower.name())).toList();
    var network = new Network(members);
    network.partition(List.of(follower.name()), others, PARTITION_TTL);
    long held =
        Await.value(
                "the status of " + follower.name(),
                LIMIT,
                () -> status(follower.name()),
                this::describe)
            .lastIndex();
    long target = held + KEPT_ENTRIES + MARGIN_ENTRIES;
    await("a log that reaches entry " + target, () -> padLog(target));
    for (String other : others) {
      await(
          "a snapshot of %s with entry %d".formatted(other, target),
          () -> status(other).filter(it -> it.snapshotIndex() >= target).isPresent());
    }
    network.heal();
    try (var metrics = new Metrics()) {
      URI api = members.apiAddress(follower).orElseThrow();
      await(
          "a snapshot transfer to " + follower.name(),
          () -> metrics.read(api, "raft_snapshots_installed_total") > 0);
    }
    return "a snapshot transfer to " + follower.name();
  }

  /** Returns whether the entry is committed, and lengthens the log if it is not. */
  private boolean padLog(long target) {
    Optional<MemberView> leader = members.leader();
    if (leader
        .flatMap(LaggingFollower::statusOf)
        .filter(it -> it.commitIndex() >= target)
        .isPresent()) {
      return true;
    }
    leader
        .flatMap(it -> new DirectReach().reach(it.pod(), NodeReach.ETCD_PORT))
        .ifPresent(LogPadding::send);
    return false;
  }

  private Optional<NodeStatus> status(String name) {
    return members.observe().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .flatMap(LaggingFollower::statusOf);
  }

  private static Optional<NodeStatus> statusOf(MemberView member) {
    return member.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }

  private void await(String what, Supplier<Boolean> holds) {
    Await.until(what, LIMIT, holds, this::describe);
  }

  private String describe() {
    return members.observe().stream().map(MemberView::describe).toList().toString();
  }
}
