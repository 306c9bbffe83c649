package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.LoadOptions;
import sys.storage.harness.testbed.load.Mix;
import sys.storage.raftcluster.api.MemberStatus;

/** The production example scales, loses every Kubernetes node and then a zone, without a person. */
@Tag("real")
@Live
@Isolated("the test replaces all Kubernetes nodes")
class ProductionDayTest {
  private static final Duration STEP = Duration.ofMinutes(5);
  private static final LoadOptions HTTP_AND_ETCD =
      new LoadOptions(
          4,
          50,
          LoadOptions.FOR_EVER,
          Mix.readsAndPuts(20),
          64,
          Duration.ofSeconds(20),
          Duration.ofMillis(100),
          true);

  /** Shortens the waits of the example. */
  private static final String HASTE =
      "{\"spec\":{\"healing\":{\"afterSeconds\":20},\"reconfig\":{\"rateLimit\":\"60/min\",\"cooldownSeconds\":1}}}";

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void nothingIsLostAndNoZoneHoldsAMajority(
      Laboratory laboratory, Clusters clusters, @TempDir Path directory) throws IOException {
    var workers = new Workers(laboratory);
    var test = new TestCluster(laboratory, "production");
    clusters.afterwards(
        () -> Commands.run("kubectl", "delete", "pvc", "production-backups", "--wait=false"));
    clusters.afterwards(
        () -> Commands.run("kubectl", "delete", "pvc", "-l", "storage.sys/cluster=production"));
    clusters.afterwards(test::close);
    clusters.afterwards(workers::startAll);
    String example =
        laboratory
            .text(Path.of("examples/production.yaml"))
            .replace("[amd64]", "[amd64, arm64]")
            .replace("  storageSize:", "  storageClassName: node\n  storageSize:");
    Commands.run(
        "kubectl",
        "apply",
        "-f",
        Files.writeString(directory.resolve("production.yaml"), example).toString());
    test.cluster().patch(HASTE);
    awaitSpread(test, 3);

    try (FollowingLoad _ = test.startLoad(HTTP_AND_ETCD)) {
      test.awaitWrites(50);
      for (int replicas : List.of(5, 3)) {
        measure(
            test,
            "scale to " + replicas,
            () -> {
              test.cluster().scale(replicas);
              awaitSpread(test, replicas);
            });
      }
      measure(test, "replace every node", () -> replaceAll(workers, test));
      measure(
          test,
          "lose a zone",
          () -> {
            workers.stop(workers.inZonesOf(1).subList(0, 1));
            test.awaitThat(
                "the member has moved to another zone",
                STEP,
                () -> test.ready(3) && test.reports("FaultTolerant", "MajorityInOneZone"));
          });
      measure(
          test,
          "regain the zone",
          () -> {
            workers.startAll();
            awaitSpread(test, 3);
          });
    }

    Map<String, String> zones = workers.zones();
    assertThat(test.cluster().pods())
        .extracting(pod -> zones.get(pod.getSpec().getNodeName()))
        .hasSize(3)
        .doesNotHaveDuplicates();
    test.awaitThat("the log is archived", () -> test.reports("LogArchived", "Archiving"));
    test.assertNothingLost();
    test.assertLinearizable();
  }

  /** Like the upgrade of a node pool, this waits for nothing but the disruption budget. */
  private static void replaceAll(Workers workers, TestCluster test) {
    for (String node : workers.all()) {
      workers.addBeside(node);
      workers.drain(node);
      workers.delete(node);
    }
    test.awaitThat(
        "all voters run on new nodes",
        STEP,
        () ->
            test.cluster().status().members().stream()
                .map(MemberStatus::kubernetesNode)
                .allMatch(workers.all()::contains));
    awaitSpread(test, 3);
  }

  private static void awaitSpread(TestCluster test, int replicas) {
    test.awaitThat(
        replicas + " voters that survive the loss of a zone",
        STEP,
        () -> test.ready(replicas) && test.reports("FaultTolerant", "SurvivesZoneLoss"));
  }

  private static void measure(TestCluster test, String name, Runnable step) {
    long from = test.nowNanos();
    step.run();
    test.awaitWrites(50);
    var window = new Window(from, test.nowNanos());
    System.out.printf(
        "e2e: %s: %.0f s, longest pause of writes %.1f s%n",
        name, window.nanos() / 1e9, test.pauses().longestNanos(window) / 1e9);
  }
}
