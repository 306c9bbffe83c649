package sys.storage.harness.bench;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;

/**
 * Compares the write latency during a backup with the write latency without one.
 *
 * <p>With {@code --cluster=current}, the RaftCluster, its RaftBackups and the claim {@code
 * bench-backups} are left behind.
 */
final class Backups {

  private static final Duration WARM_UP = Duration.ofSeconds(20);
  private static final Duration BASELINE = Duration.ofSeconds(10);
  private static final long LONGEST_BACKUP_MINUTES = 10;
  private static final Demand BUSY = Demand.writes(64);

  private static final String CLAIM =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: bench-backups}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
      """;

  private final KubernetesClient kubernetes;
  private final Members members;
  private final Terminal terminal;
  private final Results results;
  private final List<Round> rounds = new ArrayList<>();

  private record Round(Rate without, Rate during) {
    double ratio() {
      return during.p99Millis() / without.p99Millis();
    }
  }

  Backups(Laboratory laboratory, Members members, Terminal terminal, Results results) {
    this.kubernetes = laboratory.kubernetes();
    this.members = members;
    this.terminal = terminal;
    this.results = results;
  }

  void run(BenchOptions options) throws IOException, InterruptedException {
    Snapshots.fill(members, terminal, options.states().getLast());
    kubernetes.resource(CLAIM).inNamespace(Bench.NAMESPACE).create();
    var summary = new LinkedHashMap<String, Spread>();
    try (var client = members.access().client(KvClientOptions.of(members.apiAddresses()))) {
      terminal.progress("  warming up …");
      PacedLoad.run(client, BUSY, Duration.ZERO, WARM_UP);
      for (Demand demand : List.of(BUSY, BUSY.due(100))) {
        int first = rounds.size();
        for (int run = 0; run < options.runs(); run++) {
          rounds.add(measure(client, demand));
          summary.put(demand.text(), Spread.of(rounds.subList(first, rounds.size()), Round::ratio));
          results.write("backup-latency.json", summary, rounds);
        }
      }
    }
    results.draw(
        "backup-latency",
        "p99 of writes during a backup, as a multiple of p99 without one",
        summary.entrySet().stream()
            .map(ratio -> ratio.getValue().bar(ratio.getKey(), 0, "%.2f"))
            .toList());
  }

  private Round measure(KvClient client, Demand demand) throws InterruptedException {
    terminal.progress("  %s …".formatted(demand.text()));
    var round =
        new Round(
            PacedLoad.run(client, demand, Duration.ofSeconds(1), BASELINE),
            PacedLoad.during(client, demand, this::backUp));
    terminal.eraseProgress();
    terminal.line("  %-30s no backup %s".formatted(demand.text(), round.without.text()));
    terminal.line(
        "  %-30s    backup %s   %.2f times".formatted("", round.during.text(), round.ratio()));
    return round;
  }

  private void backUp() {
    String yaml =
        """
        apiVersion: storage.sys/v1
        kind: RaftBackup
        metadata: {name: bench-%d}
        spec: {cluster: %s, destination: {persistentVolumeClaim: {claimName: bench-backups}}}
        """
            .formatted(rounds.size(), Bench.NAME);
    RaftBackup order = kubernetes.getKubernetesSerialization().unmarshal(yaml, RaftBackup.class);
    var backup = kubernetes.resource(order).inNamespace(Bench.NAMESPACE);
    backup.create();
    RaftBackupStatus end =
        backup
            .waitUntilCondition(
                seen -> seen != null && seen.progress().ended(),
                LONGEST_BACKUP_MINUTES,
                TimeUnit.MINUTES)
            .progress();
    if (end.phase() != BackupPhase.SUCCEEDED) {
      throw new StepFailed(
          "the backup failed: " + end.conditions().stream().map(Condition::getMessage).toList());
    }
  }
}
