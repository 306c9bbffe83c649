package sys.storage.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Measures how long writes pause when the leader is killed with SIGKILL.
 *
 * <p>With {@code --cluster=current}, the pod is deleted instead. The member then gets SIGTERM, so
 * the pause can be shorter than after a crash.
 */
final class Failover {

  private static final Duration ELECTED_WITHIN = Duration.ofSeconds(30);
  private static final int KILLS_A_RUN = 4;

  private final Laboratory laboratory;
  private final Cluster cluster;
  private final Members members;
  private final Terminal terminal;
  private final Results results;

  Failover(
      Laboratory laboratory, Cluster cluster, Members members, Terminal terminal, Results results) {
    this.laboratory = laboratory;
    this.cluster = cluster;
    this.members = members;
    this.terminal = terminal;
    this.results = results;
  }

  /**
   * The result of one kill.
   *
   * @param leaderMillis the time until another member reported itself as leader
   */
  private record Kill(double leaderMillis, UnderLoad clients) {}

  void run(BenchOptions options) throws IOException {
    var kills = new ArrayList<Kill>();
    for (int run = 0; run < options.runs() * KILLS_A_RUN; run++) {
      terminal.progress("  killing the leader, run %d …".formatted(run + 1));
      kills.add(kill());
      terminal.eraseProgress();
      results.write("failover-times.json", summary(kills), kills);
      results.draw(
          "failover-times",
          "After kill -9 of the leader",
          summary(kills).entrySet().stream()
              .map(entry -> entry.getValue().bar(entry.getKey(), 0, "%,.0f ms"))
              .toList());
    }
    summary(kills)
        .forEach((name, spread) -> terminal.line("  %-34s %s".formatted(name, spread.text("ms"))));
  }

  private Kill kill() throws IOException {
    var electedNanos = new AtomicLong();
    UnderLoad clients =
        UnderLoad.during(
            members,
            () -> {
              MemberView leader =
                  Await.value("a leader", ELECTED_WITHIN, members::leader, () -> "no member leads");
              long killedNanos = System.nanoTime();
              laboratory.kill(leader.pod());
              Await.value(
                  "another leader",
                  ELECTED_WITHIN,
                  () -> members.leader().filter(now -> now.term() > leader.term()),
                  () -> "no member is the leader in a later term");
              electedNanos.set(System.nanoTime() - killedNanos);
              members.awaitReturnOf(leader, Bench.READY_WITHIN);
              cluster.awaitReady(3, Bench.READY_WITHIN);
            });
    return new Kill(electedNanos.get() / 1e6, clients);
  }

  private static Map<String, Spread> summary(List<Kill> kills) {
    return Map.of(
        "without acknowledged writes",
        Spread.of(kills, kill -> kill.clients().longestPauseMillis()),
        "until another member leads",
        Spread.of(kills, Kill::leaderMillis));
  }
}
