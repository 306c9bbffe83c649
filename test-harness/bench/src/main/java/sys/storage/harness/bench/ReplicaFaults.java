package sys.storage.harness.bench;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sys.storage.harness.testbed.check.Judgement;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.Load;
import sys.storage.harness.testbed.load.LoadOptions;
import sys.storage.harness.testbed.load.Mix;
import sys.storage.harness.testbed.load.ReplicaReaders;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/** Checks that reads at the read replicas stay linearizable while faults are injected. */
final class ReplicaFaults {

  /** The load uses few keys, so that even a slightly stale replica would return an old value. */
  private static final LoadOptions LOAD =
      new LoadOptions(
          4,
          16,
          LoadOptions.FOR_EVER,
          Mix.readsAndPuts(0),
          100,
          Duration.ofSeconds(10),
          Duration.ofMillis(10),
          false);

  private static final long FAULT_MILLIS = 5_000;
  private static final long CALM_MILLIS = 3_000;
  private static final Duration TTL = Duration.ofMinutes(1);

  private final Laboratory laboratory;
  private final Site site;
  private final Members members;
  private final Network network;
  private final Terminal terminal;

  ReplicaFaults(Laboratory laboratory, Site site, Terminal terminal) {
    this.laboratory = laboratory;
    this.site = site;
    this.members = site.members();
    this.network = new Network(members);
    this.terminal = terminal;
  }

  /**
   * Injects the faults under load, and checks the history.
   *
   * @param file where the history is written
   * @return the number of successful reads at each replica
   * @throws StepFailed if the history is not linearizable, or a replica answered no read
   */
  Map<String, Long> run(Path file) throws IOException {
    Map<String, Long> reads = record(file);
    terminal.progress("  checking the history …");
    Judgement judgement = Judgement.of(file);
    terminal.eraseProgress();
    reads.forEach((replica, count) ->
        terminal.line("  %-30s %,8d successful reads".formatted(replica, count)));
    if (!judgement.clean()) {
      throw new StepFailed("the history failed the check: see bin/lab check " + file);
    }
    terminal.line(
        "  the history of %,d operations is linearizable"
            .formatted(judgement.history().operations().size()));
    if (reads.containsValue(0L)) {
      throw new StepFailed("a read replica answered no read: " + reads);
    }
    return reads;
  }

  private Map<String, Long> record(Path file) throws IOException {
    List<Pod> replicas = site.awaitReplicas(Replicas.COUNT, _ -> true);
    try (var history = new HistoryRecorder(file);
        Load load = Load.start(LOAD, history, members.access(), members.apiAddresses());
        var readers =
            new ReplicaReaders(LOAD, history, members.access(), site.apiAddresses(replicas))) {
      Await.pause(CALM_MILLIS);
      inject(history, "the leader is killed", () -> killLeader(load));
      inject(history, "a replica is cut off", () -> cutOff(replicas.getFirst()));
      inject(history, "a replica's pod is deleted", () -> replace(replicas.getLast(), readers));
      inject(history, "the leader is cut off from the other voters", this::partition);
      load.stop();
      // These reads show the checker a write that was lost at the very end.
      List<String> unread = load.readAll();
      if (!unread.isEmpty()) {
        throw new StepFailed("these keys could not be read back: " + unread);
      }
      var reads = new LinkedHashMap<String, Long>();
      for (int i = 0; i < replicas.size(); i++) {
        reads.put(replicas.get(i).getMetadata().getName(), readers.answered(i));
      }
      return reads;
    }
  }

  private void inject(HistoryRecorder history, String what, Runnable fault) {
    terminal.line("  fault: " + what);
    var note = history.begin("faults", what);
    try {
      fault.run();
    } catch (FaultFailed e) {
      throw new StepFailed(what + ": " + e.reason());
    }
    history.end(note);
    Await.pause(CALM_MILLIS);
  }

  private void killLeader(Load load) {
    MemberView leader = Leader.of(members).view();
    laboratory.kill(leader.pod());
    Await.value(
        "another leader",
        Bench.READY_WITHIN,
        () -> members.leader().filter(now -> now.term() > leader.term()),
        site.cluster()::describe);
    site.awaitVoters();
    load.endpoints(members.apiAddresses());
  }

  private void cutOff(Pod replica) {
    String name = replica.getMetadata().getName();
    voters().forEach(voter -> network.dropAt(voter, List.of(name), TTL));
    Await.pause(FAULT_MILLIS / 2);
    long missed = Leader.of(members).view().revision();
    Await.pause(FAULT_MILLIS / 2);
    // Probes work only between voters, so use the replica's revision to verify the partition.
    if (members.admin(replica).orElseThrow().status(false)
            instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        && status.revision() >= missed) {
      throw new FaultFailed("%s has still received revision %d".formatted(name, missed));
    }
    network.heal();
  }

  private void replace(Pod replica, ReplicaReaders readers) {
    site.cluster().deletePodNow(replica.getMetadata().getName());
    String uid = replica.getMetadata().getUid();
    readers.endpoints(
        site.apiAddresses(
            site.awaitReplicas(Replicas.COUNT, pod -> !pod.getMetadata().getUid().equals(uid))));
  }

  /**
   * Partitions the leader from the other voters. The replicas can still reach the former leader,
   * which must not confirm their reads.
   */
  private void partition() {
    String leader = Leader.of(members).view().name();
    network.partition(
        List.of(leader), voters().stream().filter(voter -> !voter.equals(leader)).toList(), TTL);
    Await.pause(FAULT_MILLIS);
    network.heal();
  }

  private List<String> voters() {
    return site.cluster().pods().stream().map(pod -> pod.getMetadata().getName()).toList();
  }
}
