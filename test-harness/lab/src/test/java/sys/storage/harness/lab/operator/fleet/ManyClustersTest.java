package sys.storage.harness.lab.operator.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * One operator serves a fleet with TLS, in which each cluster has two users and ten finished
 * backups. {@code make test-fleet CLUSTERS=n} prints the figures of the manual.
 */
@Tag("crowd")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 1, unit = TimeUnit.HOURS)
class ManyClustersTest {

  private static final int CLUSTERS = Integer.getInteger("fleet.clusters", 50);
  private static final int LIMIT_MEBIBYTES = CLUSTERS <= 300 ? 512 : 1024;
  private static final int USERS = 2;
  private static final int BACKUPS = 10;
  private static final int FLOOD = 500;
  private static final int MOST_THREADS = 100;

  /**
   * Each check of a small fleet, and each cluster's look at its Secrets, happens once in this time.
   */
  private static final Duration IDLE = Duration.ofMinutes(1);

  @AutoClose private final SpeedLimits speed = new SpeedLimits();

  @Test
  void noClusterHarmsAnother(@TempDir Path directory) throws Exception {
    try (var fleet = new Fleet(directory, LIMIT_MEBIBYTES, UnaryOperator.identity())) {
      fleet.scaleReal(3);
      Duration alone = scaleOutAndIn(fleet);
      populate(fleet);
      rest(fleet);
      restart(fleet);
      disturb(fleet, alone);
      aDeletedClusterLeavesTheMetrics(fleet);

      assertThat(fleet.operator.log()).doesNotContain("ERROR");
      assertThat(fleet.flapped).as("healthy users that lost Ready").isEmpty();
      assertThat(shown("threads", fleet.operator.threads())).isLessThan(MOST_THREADS);
      assertThat(shown("MiB at most, with the disturbances", fleet.operator.peakMebibytes()))
          .isLessThan(LIMIT_MEBIBYTES);
    }
  }

  private static Duration scaleOutAndIn(Fleet fleet) {
    Duration taken = fleet.scaleReal(5);
    var _ = fleet.scaleReal(3);
    return taken;
  }

  private static void populate(Fleet fleet) {
    fleet.growTo(CLUSTERS);
    for (String cluster : fleet.played.keySet()) {
      IntStream.range(0, USERS).forEach(it -> fleet.addUser(cluster, cluster + "-user" + it));
      IntStream.range(0, BACKUPS)
          .forEach(it -> fleet.importBackup(cluster, cluster + "-backup" + it));
    }
    fleet.awaitUsers(USERS * CLUSTERS);
    awaitEmptyQueue(fleet);
  }

  private static void awaitEmptyQueue(Fleet fleet) {
    fleet.awaitThat(
        "no backup waits",
        () ->
            fleet
                .operator
                .metrics()
                .contains("raftcluster_operator_queue_length{lane=\"backups\"} 0"));
  }

  private static void rest(Fleet fleet) throws IOException, InterruptedException {
    Thread.sleep(IDLE.dividedBy(4));
    long requests = fleet.requests("");
    Duration cpu = fleet.operator.cpuTime();
    Thread.sleep(IDLE);
    shown("millicores at rest", fleet.operator.cpuTime().minus(cpu).toMillis() / IDLE.toSeconds());
    long perMinute = fleet.requests("") - requests;
    assertThat(shown("API requests per minute at rest", perMinute))
        .isLessThan(150 + 12L * CLUSTERS);
    assertThat(shown("MiB at most", fleet.operator.peakMebibytes())).isLessThan(LIMIT_MEBIBYTES);
  }

  private static void restart(Fleet fleet) throws IOException, InterruptedException {
    fleet.operator.stop();
    assertThat(
            fleet
                .client
                .leases()
                .withName("raftcluster-operator")
                .require()
                .getSpec()
                .getHolderIdentity())
        .as("the holder of the Lease after SIGTERM")
        .isNullOrEmpty();
    long nodeLists = fleet.requests("resource=\"nodes\"");
    long start = System.nanoTime();
    fleet.operator.start();
    fleet.awaitThat(
        "each leader has been asked",
        () -> fleet.played.values().stream().allMatch(it -> it.confirmedAt() - start > 0));
    Duration taken = Duration.ofNanos(System.nanoTime() - start);
    shown("s from a restart until all were checked", taken.toSeconds());
    assertThat(fleet.requests("resource=\"nodes\"") - nodeLists)
        .as("lists of Nodes")
        .isLessThanOrEqualTo(2 + taken.toSeconds() / 5);
  }

  /** Three clusters in ten are silent, one in ten is slow, and a slow one is flooded. */
  private void disturb(Fleet fleet, Duration alone) throws InterruptedException {
    long start = System.nanoTime();
    List<String> silent = withLastDigit(0, 1, 2);
    silent.forEach(it -> cluster(fleet, it).answerAfter(Duration.ofMinutes(1)));
    List<String> slow = withLastDigit(3);
    slow.forEach(it -> cluster(fleet, it).answerAfter(Duration.ofSeconds(1)));
    fleet.awaitThat(
        "the silent ones are stalled",
        () -> silent.stream().allMatch(it -> fleet.has(it, "Stalled")));
    Duration stalled = Duration.ofNanos(System.nanoTime() - start);
    shown("s until the silent ones were stalled", stalled.toSeconds());
    speed.require("stalling", stalled, Duration.ofSeconds(40));

    Duration beside = scaleOutAndIn(fleet);
    shown("ms for 3 -> 5 alone", alone.toMillis());
    shown("ms for 3 -> 5 beside silent and slow clusters", beside.toMillis());
    speed.require("3 -> 5 in the fleet", beside, alone.multipliedBy(3));

    for (int number = 0; number < FLOOD; number++) {
      fleet.addUser(slow.getFirst(), "flood" + number);
      fleet.importBackup(slow.getFirst(), "flood" + number);
    }
    speed.require(
        "a user beside the flood",
        aUserComesAndGoes(fleet, Fleet.nameOf(4)),
        Duration.ofSeconds(15));
    awaitEmptyQueue(fleet);
    assertThat(slow).as("slow clusters").allMatch(it -> fleet.has(it, "Ready"));
    aSilentClusterIsAskedRarely(cluster(fleet, silent.getFirst()), start);
  }

  private static void aSilentClusterIsAskedRarely(PlayedCluster silent, long since)
      throws InterruptedException {
    Thread.sleep(Duration.ofNanos(Math.max(0, since + IDLE.toNanos() - System.nanoTime())));
    long calls = silent.calls();
    Thread.sleep(Duration.ofSeconds(20));
    // Without the pauses, the operator would ask each member four times in these 20 s.
    assertThat(silent.calls() - calls)
        .as("calls to a silent cluster")
        .isLessThanOrEqualTo(3L * PlayedCluster.SIZE);
  }

  private static Duration aUserComesAndGoes(Fleet fleet, String cluster) {
    long start = System.nanoTime();
    fleet.addUser(cluster, "visitor");
    fleet.awaitThat("the user is declared", () -> cluster(fleet, cluster).hasUser("visitor"));
    fleet.deleteUser(cluster, "visitor");
    fleet.awaitThat("the user is removed", () -> !cluster(fleet, cluster).hasUser("visitor"));
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static void aDeletedClusterLeavesTheMetrics(Fleet fleet) throws IOException {
    assertThat(fleet.operator.metrics()).contains("raftcluster=\"real\"");
    fleet.client.resources(RaftCluster.class).withName("real").delete();
    fleet.awaitThat(
        "its metrics are gone", () -> !fleet.operator.metrics().contains("raftcluster=\"real\""));
  }

  private static List<String> withLastDigit(Integer... digits) {
    return IntStream.range(0, CLUSTERS)
        .filter(it -> List.of(digits).contains(it % 10))
        .mapToObj(Fleet::nameOf)
        .toList();
  }

  private static PlayedCluster cluster(Fleet fleet, String name) {
    return Objects.requireNonNull(fleet.played.get(name));
  }

  private static long shown(String what, long value) {
    System.out.printf("test-fleet: %d clusters: %,d %s%n", CLUSTERS, value, what);
    return value;
  }
}
