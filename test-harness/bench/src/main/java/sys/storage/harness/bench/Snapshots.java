package sys.storage.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.kv.BatchOperation;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClientOptions;

/**
 * Measures the size and duration of a snapshot, its effect on clients, and how long a member takes
 * to restart from the snapshot.
 */
final class Snapshots {

  private static final int BATCH_KEYS = 1_000;
  private static final int BATCH_BYTES = 1 << 20;
  private static final Duration WRITTEN_WITHIN = Duration.ofMinutes(5);
  private static final Duration AWAY_WITHIN = Duration.ofSeconds(30);

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final Terminal terminal;
  private final Results results;

  Snapshots(
      Laboratory laboratory, Cluster cluster, Members members, Terminal terminal, Results results) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    this.members = members;
    this.terminal = terminal;
    this.results = results;
  }

  /**
   * The results for one data set.
   *
   * @param memoryBytes the resident memory of the leader
   * @param restartSeconds the time from killing a follower until the follower is ready again
   */
  private record Snapshot(
      BenchOptions.State state,
      long memoryBytes,
      long sizeBytes,
      UnderLoad clients,
      double restartSeconds) {}

  void run(BenchOptions options) throws IOException {
    var snapshots = new ArrayList<Snapshot>();
    for (BenchOptions.State state : options.states()) {
      fill(members, terminal, state);
      terminal.progress("  %s: taking a snapshot …".formatted(state.text()));
      snapshots.add(snapshot(state));
      terminal.eraseProgress();
      results.write("snapshot-metrics.json", summary(snapshots), snapshots);
      results.draw("snapshot-metrics", "Snapshots", bars(snapshots));
    }
    summary(snapshots).forEach((name, text) -> terminal.line("  %-34s %s".formatted(name, text)));
  }

  /** Writes all keys of a data set. */
  static void fill(Members members, Terminal terminal, BenchOptions.State state) {
    byte[] value = new byte[state.valueBytes()];
    int batch = Math.clamp(BATCH_BYTES / state.valueBytes(), 1, BATCH_KEYS);
    try (var client = members.access().client(KvClientOptions.of(members.apiAddresses()))) {
      for (int from = 0; from < state.keys(); from += batch) {
        terminal.progress("  %s: %,d written so far …".formatted(state.text(), from));
        List<BatchOperation> puts =
            IntStream.range(from, Math.min(from + batch, state.keys()))
                .mapToObj(number ->
                    BatchOperation.put(PacedLoad.key(number), value, new Condition.Always()))
                .toList();
        int written = from;
        PacedLoad.failure(client.batch(puts))
            .ifPresent(reason -> {
              throw new StepFailed(
                  "only %,d of %s could be written: %s".formatted(written, state.text(), reason));
            });
      }
    }
  }

  private Snapshot snapshot(BenchOptions.State state) throws IOException {
    var leader = Leader.of(members);
    long memoryBytes = leader.memoryBytes();
    var sizeBytes = new AtomicLong();
    UnderLoad clients =
        UnderLoad.during(members, () -> sizeBytes.set(take(leader.view()).sizeBytes()));
    MemberView follower =
        members.observe().stream().filter(member -> !member.leads()).findFirst().orElseThrow();
    long killedNanos = System.nanoTime();
    laboratory.kill(follower.pod());
    Await.until(
        "the killed member is away",
        AWAY_WITHIN,
        () -> !cluster.isReady(3),
        () -> "its pod is still ready");
    cluster.awaitReady(3, Bench.READY_WITHIN);
    return new Snapshot(
        state, memoryBytes, sizeBytes.get(), clients, (System.nanoTime() - killedNanos) / 1e9);
  }

  private AdminResult.SnapshotTaken take(MemberView leader) {
    if (leader.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)) {
      var request =
          new AdminRequest.Snapshot(status.clusterId().orElseThrow(), status.operatorEpoch());
      Answer<AdminResult.SnapshotTaken> answer =
          members.admin(leader.pod(), WRITTEN_WITHIN).orElseThrow().snapshot(request);
      if (answer instanceof Answer.Ok<AdminResult.SnapshotTaken>(AdminResult.SnapshotTaken taken)) {
        return taken;
      }
      throw new StepFailed("no snapshot was written: " + answer);
    }
    throw new StepFailed("the leader does not answer");
  }

  private static List<Bars.Bar> bars(List<Snapshot> snapshots) {
    var bars = new ArrayList<Bars.Bar>();
    for (Snapshot snapshot : snapshots) {
      String state = snapshot.state().text();
      bars.add(one(snapshot.clients().seconds()).bar(state + ", written", 0, "%.2f s"));
      bars.add(one(snapshot.restartSeconds()).bar(state + ", restart", 1, "%.1f s"));
    }
    return bars;
  }

  private static Spread one(double seconds) {
    return new Spread(seconds, seconds, seconds);
  }

  private static Map<String, String> summary(List<Snapshot> snapshots) {
    var lines = new LinkedHashMap<String, String>();
    for (Snapshot snapshot : snapshots) {
      lines.put(
          snapshot.state().text(),
          "%,d MB in %.2f s, longest write pause %.0f ms (%.0f ms before); a killed member serves"
                  .formatted(
                      snapshot.sizeBytes() / 1_000_000,
                      snapshot.clients().seconds(),
                      snapshot.clients().longestPauseMillis(),
                      snapshot.clients().longestPauseMillisBefore())
              + " again after %.1f s; the leader uses %,d MB of memory"
                  .formatted(snapshot.restartSeconds(), snapshot.memoryBytes() / 1_000_000));
    }
    return lines;
  }
}
