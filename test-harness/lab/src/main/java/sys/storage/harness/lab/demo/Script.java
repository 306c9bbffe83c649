package sys.storage.harness.lab.demo;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.Load;

/**
 * The steps of the demo. Each step returns as soon as it has taken effect. Its timeout, which grows
 * on a busy machine, only catches a step that never takes effect.
 */
final class Script {

  private static final Duration READY_LIMIT = Duration.ofSeconds(60);
  private static final Duration SCALE_LIMIT = Duration.ofSeconds(60);
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(30);
  private static final long WARM_UP_MILLIS = 2_000;
  private static final long UNDISTURBED_MILLIS = 5_000;
  private static final int OPERATOR_KILL_ATTEMPTS = 5;

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final Narrator narrator;
  private final HistoryRecorder history;
  private final Measurements measured;

  Script(
      Laboratory laboratory,
      Cluster cluster,
      Members members,
      Narrator narrator,
      HistoryRecorder history,
      Measurements measured) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    this.members = members;
    this.narrator = narrator;
    this.history = history;
    this.measured = measured;
  }

  void createCluster(Path resource) {
    timed(
        "Create a cluster of three",
        "kubectl apply -f " + resource,
        measured::ready,
        () -> {
          cluster.create(laboratory.text(resource));
          cluster.awaitReady(3, READY_LIMIT);
        });
  }

  /** Runs all the steps that happen under load. */
  void underLoad(Load load) {
    long startNanos = history.nowNanos();
    measured.clients(load.clients());
    timed(
        load.clients() + " clients write and read as fast as the answers come",
        "",
        _ -> {},
        () -> {
          awaitWrite("the first acknowledged write");
          Await.pause(WARM_UP_MILLIS);
          long warmNanos = history.nowNanos();
          Await.pause(UNDISTURBED_MILLIS);
          measured.undisturbed(new Window(warmNanos, history.nowNanos()));
        });
    scale(3, 5, measured::scaleOut, load);
    killLeader(load);
    scale(5, 3, measured::scaleIn, load);
    killOperatorWhileJoint(load);
    measured.load(new Window(startNanos, history.nowNanos()));
  }

  private void awaitWrite(String what) {
    long before = history.acknowledgedPuts();
    Await.until(what, RECOVERY_LIMIT, () -> history.acknowledgedPuts() > before, cluster::describe);
  }

  void deleteCluster() {
    narrator.step(
        "Delete the cluster",
        "kubectl delete raftcluster %1$s; kubectl delete pvc,secret -l storage.sys/cluster=%1$s"
            .formatted(cluster.name()),
        () -> {
          cluster.delete();
          Await.until(
              "nothing left of the cluster",
              RECOVERY_LIMIT,
              () -> cluster.resource().isEmpty() && cluster.pods().isEmpty(),
              cluster::describe);
          return true;
        });
  }

  private void scale(int from, int to, Consumer<Window> record, Load load) {
    timed(
        "Scale %d → %d".formatted(from, to),
        patchCommand(to),
        record,
        () -> {
          cluster.scale(to);
          cluster.awaitReady(to, SCALE_LIMIT);
        });
    settle(load);
  }

  private void killLeader(Load load) {
    MemberView leader =
        Await.value("a leader", RECOVERY_LIMIT, members::leader, () -> "no member leads");
    timed(
        "Kill the leader " + leader.name(),
        laboratory.killCommand(leader.pod()),
        measured::leaderKill,
        () -> {
          laboratory.kill(leader.pod());
          measured.kill("the leader", history.nowNanos());
          MemberView next =
              Await.value(
                  "another leader",
                  RECOVERY_LIMIT,
                  () -> members.leader().filter(now -> now.term() > leader.term()),
                  () -> "no member is the leader in a term later than " + leader.term());
          awaitWrite("a write after the kill");
          narrator.say("%s leads in term %d".formatted(next.name(), next.term()));
          members.awaitReturnOf(leader, SCALE_LIMIT);
          cluster.awaitReady(5, SCALE_LIMIT);
        });
    settle(load);
  }

  /**
   * Kills the operator while the leader's configuration is joint. If the kill comes too late, tries
   * again with another membership change.
   */
  private void killOperatorWhileJoint(Load load) {
    int replicas = 3;
    for (int attempt = 1; attempt <= OPERATOR_KILL_ATTEMPTS; attempt++) {
      int from = replicas;
      int to = from == 3 ? 5 : 3;
      replicas = to;
      boolean hit =
          narrator.step(
              "Scale %d → %d, and kill the operator in the middle of the joint change"
                  .formatted(from, to),
              patchCommand(to),
              () -> scaleWithoutOperator(to));
      settle(load);
      if (hit) {
        return;
      }
    }
    narrator.say(
        "every kill missed the joint phase: the operator was never killed during a joint change");
  }

  private boolean scaleWithoutOperator(int to) {
    String command = laboratory.killOperatorCommand();
    try (var moment = new JointMoment(cluster, members, laboratory::killOperator)) {
      cluster.scale(to);
      Await.until(
          "a joint configuration",
          SCALE_LIMIT,
          () -> moment.hasStruck() || cluster.isReady(to),
          cluster::describe);
      if (moment.hasStruck()) {
        measured.kill("the operator", history.nowNanos());
        narrator.command(command);
      }
    }
    boolean joint =
        Await.value("a leader", RECOVERY_LIMIT, members::joint, () -> "no member leads");
    if (joint) {
      awaitWrite("a write without the operator");
      narrator.say("the cluster stays joint and keeps serving; the operator is restarted");
    } else {
      narrator.say("the joint phase ended before the kill: this attempt does not count");
    }
    laboratory.startOperator();
    cluster.awaitReady(to, SCALE_LIMIT);
    return joint;
  }

  private void settle(Load load) {
    load.endpoints(members.apiAddresses());
    for (MemberView member : members.observe()) {
      member.residentBytes().ifPresent(bytes -> measured.residentBytes(member.name(), bytes));
    }
  }

  private void timed(String name, String command, Consumer<Window> record, Runnable work) {
    long startNanos = history.nowNanos();
    narrator.step(
        name,
        command,
        () -> {
          work.run();
          return true;
        });
    record.accept(new Window(startNanos, history.nowNanos()));
  }

  private String patchCommand(int replicas) {
    return "kubectl patch raftcluster %s --type=merge -p '{\"spec\":{\"replicas\":%d}}'"
        .formatted(cluster.name(), replicas);
  }
}
