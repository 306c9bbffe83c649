package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.MemberStatus;

/** Failures of Kubernetes nodes and zones, with Kubernetes' default timers and without healing. */
@Tag("real")
@Live
@Isolated("the tests stop Kubernetes nodes")
class NodeFailuresTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @AutoClose private final SpeedLimits speed = new SpeedLimits();

  @Test
  void aDeadNodeClosesTheBudgetAndItsOtherPodsMove(Laboratory laboratory, Clusters clusters) {
    var workers = new Workers(laboratory);
    var volume = new BackupVolume(laboratory, clusters, "dead");
    var test = new TestCluster(laboratory, "dead");
    create(test, "", laboratory, clusters);
    test.awaitThat(
        "the voters are spread", () -> test.reports("FaultTolerant", "SurvivesZoneLoss"));

    String operator = workers.ofActiveOperator();
    String victim =
        nodesOf(test).stream().filter(node -> !node.equals(operator)).findFirst().orElseThrow();
    workers.whileCordoned(
        workers.allBut(victim),
        () -> {
          test.cluster()
              .patch(
                  "{\"spec\":{\"readReplicas\":1,\"backup\":{\"archive\":true,\"destination\":{\"persistentVolumeClaim\":{\"claimName\":\"dead\"}}}}}");
          test.awaitThat(
              "the archive and the replica run",
              () ->
                  test.reports("LogArchived", "Archiving")
                      && test.cluster().readReplicas().stream().anyMatch(Readiness::isPodReady));
        });
    test.awaitThat("the budget is open", () -> allowedEvictions(laboratory, test) == 1);

    long stopped = System.nanoTime();
    workers.stop(List.of(victim));

    within(10, stopped, test, "the budget closes", () -> allowedEvictions(laboratory, test) == 0);
    Pod healthy = test.leader().pod();
    assertThat(laboratory.kubernetes().pods().resource(healthy).evict()).isFalse();
    test.awaitThat(
        "a write for the archive", () -> put(healthy.getStatus().getPodIP(), "key") == 200);
    volume.awaitCopyOf(test);
    within(
        120,
        stopped,
        test,
        "the archive continues",
        () -> test.reports("LogArchived", "Archiving"));
    test.awaitThat(
        "the replica has moved",
        () ->
            test.cluster().readReplicas().stream()
                .anyMatch(pod ->
                    Readiness.isPodReady(pod) && !victim.equals(pod.getSpec().getNodeName())));

    workers.addBeside(victim);
    workers.delete(victim);

    test.awaitThat("the volume is reported", () -> test.reports("Degraded", "VolumeLost"));
    assertThat(test.condition("Degraded").orElseThrow().getMessage()).contains("replace-member");
  }

  @Test
  void theStatusIsTrueSoonAfterTheOperatorsNodeHasDied(Laboratory laboratory, Clusters clusters) {
    var workers = new Workers(laboratory);
    Commands.run(
        "kubectl",
        "-n",
        "raftcluster-system",
        "rollout",
        "status",
        "deployment/raftcluster-operator");
    String victim = workers.ofActiveOperator();
    var test = new TestCluster(laboratory, "orphan");
    String spare =
        workers.inZonesOf(2).stream()
            .filter(node -> !node.equals(victim))
            .findFirst()
            .orElseThrow();
    workers.whileCordoned(List.of(spare), () -> create(test, "", laboratory, clusters));
    assertThat(nodesOf(test)).contains(victim);

    long stopped = System.nanoTime();
    workers.stop(List.of(victim));

    within(
        90,
        stopped,
        test,
        "the status shows the missing voter",
        () -> test.reports("FaultTolerant", "VotersUnavailable"));
  }

  @Test
  void leadershipAndDrainsDoNotWaitForPods(Laboratory laboratory, Clusters clusters) {
    var workers = new Workers(laboratory);
    var test = new TestCluster(laboratory, "moving");
    create(test, "", laboratory, clusters);

    MemberView first = test.leader();
    workers.whileCordoned(
        List.of(first.pod().getSpec().getNodeName()),
        () ->
            test.awaitThat(
                "leadership leaves the cordoned node",
                () -> !test.leader().name().equals(first.name())));

    MemberView second = test.leader();
    workers.whileKubeletHangs(
        second.pod().getSpec().getNodeName(),
        () -> {
          laboratory.kubernetes().resource(second.pod()).delete();
          test.awaitThat(
              "leadership leaves the terminating pod",
              () -> !test.leader().name().equals(second.name()));
        });
    test.awaitThat(
        "the pod is back",
        () -> test.atRest(3) && test.cluster().pods().stream().noneMatch(Pod::isMarkedForDeletion));

    workers.whileCordoned(
        workers.all(),
        () -> {
          test.cluster().scale(5);
          test.awaitThat("new pods are pending", () -> test.reports("Degraded", "Unschedulable"));
          test.awaitThat(
              "a voter can be evicted",
              () ->
                  laboratory
                      .kubernetes()
                      .pods()
                      .resource(test.cluster().pods().getFirst())
                      .evict());
        });
  }

  @Test
  void formerMembersGetNoClientsWhenTheirZoneReturns(Laboratory laboratory, Clusters clusters) {
    var workers = new Workers(laboratory);
    var test = new TestCluster(laboratory, "forced");
    workers.whileCordoned(
        workers.inZonesOf(1).subList(0, 1),
        () -> create(test, "  retainStorage: true\n", laboratory, clusters));
    test.awaitThat(
        "the crowded zone is reported", () -> test.reports("FaultTolerant", "MajorityInOneZone"));
    assertThat(test.cluster().status().members())
        .allSatisfy(member ->
            assertThat(workers.zones()).containsEntry(member.kubernetesNode(), member.zone()));
    List<String> zone = workers.inZonesOf(2);
    List<String> former =
        test.cluster().status().members().stream()
            .filter(member -> zone.contains(member.kubernetesNode()))
            .map(MemberStatus::nodeID)
            .toList();
    assertThat(former).hasSize(2);
    String survivor =
        test.members().stream()
            .map(MemberView::name)
            .filter(name -> !former.contains(name))
            .findFirst()
            .orElseThrow();
    String oldId = test.cluster().status().clusterId();
    String service =
        laboratory
            .kubernetes()
            .services()
            .inNamespace("default")
            .withName("forced-client")
            .get()
            .getSpec()
            .getClusterIP();
    String survivorAddress = test.member(survivor).pod().getStatus().getPodIP();

    workers.stop(zone);
    test.awaitThat("the quorum is lost", PATIENCE, () -> test.reports("Degraded", "QuorumLost"));
    test.annotate(Annotations.FORCE_NEW_CLUSTER, survivor + "/" + oldId);
    // Avoid the Service while it leads to dead pods. The kernel remembers an unanswered connection
    // for two minutes, and sends a later one from the same source port to that pod again.
    test.awaitThat("the survivor serves", PATIENCE, () -> put(survivorAddress, "first") == 200);
    test.awaitThat("the new cluster serves", PATIENCE, () -> put(service, "first") == 200);

    var acknowledged = new CopyOnWriteArrayList<String>();
    CompletableFuture<Void> returned =
        CompletableFuture.runAsync(
            workers::startAll, task -> Thread.ofPlatform().daemon().start(task));
    test.awaitThat(
        "the former members are fenced",
        PATIENCE,
        () -> {
          assertThat(
                  Commands.run(
                      "kubectl",
                      "get",
                      "endpointslices",
                      "-l",
                      "kubernetes.io/service-name=forced-client",
                      "-o",
                      "jsonpath={..targetRef.name}"))
              .isEqualTo(survivor);
          assertThat(test.cluster().pods())
              .filteredOn(
                  pod -> "true".equals(pod.getMetadata().getLabels().get("storage.sys/serving")))
              .extracting(pod -> pod.getMetadata().getName())
              .containsExactly(survivor);
          String key = "key-" + acknowledged.size();
          if (put(service, key) == 200) {
            acknowledged.add(key);
          }
          return test.members().stream().filter(NodeFailuresTest::isFenced).count() == 2;
        });
    returned.join();
    for (String name : former) {
      assertThat(put(test.member(name).pod().getStatus().getPodIP(), "direct")).isEqualTo(503);
    }
    assertThat(test.cluster().claims()).isEqualTo(3);
    assertThat(test.annotation(Annotations.FORCE_NEW_CLUSTER))
        .as("the recovery is not complete")
        .isPresent();

    former.forEach(test.cluster()::wipe);
    test.awaitThat(
        "the recovery is complete",
        PATIENCE,
        () -> test.atRest(3) && test.annotation(Annotations.FORCE_NEW_CLUSTER).isEmpty());
    assertThat(acknowledged)
        .isNotEmpty()
        .allSatisfy(key -> assertThat(call("GET", service, key)).isEqualTo(200));
    for (MemberView member : test.members()) {
      String address = member.pod().getStatus().getPodIP();
      assertThat(acknowledged)
          .allSatisfy(key -> assertThat(call("GET", address, key)).isEqualTo(200));
    }
  }

  private static boolean isFenced(MemberView member) {
    return member.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        && status.state().equals(NodeStatus.FENCED);
  }

  private static void create(
      TestCluster test, String moreSpec, Laboratory laboratory, Clusters clusters) {
    String name = test.cluster().name();
    clusters.afterwards(
        () -> Commands.run("kubectl", "delete", "pvc", "-l", "storage.sys/cluster=" + name));
    clusters.afterwards(test::close);
    clusters.afterwards(new Workers(laboratory)::startAll);
    test.cluster()
        .create(
            Definition.of(name, 3, Definition.NO_TLS)
                    .replace("electionTimeoutMs: 300", "electionTimeoutMs: 1000")
                + "  storageClassName: node\n"
                + moreSpec);
    test.awaitReady(3);
  }

  private static List<String> nodesOf(TestCluster test) {
    return test.cluster().pods().stream().map(pod -> pod.getSpec().getNodeName()).toList();
  }

  private static int allowedEvictions(Laboratory laboratory, TestCluster test) {
    return laboratory
        .kubernetes()
        .policy()
        .v1()
        .podDisruptionBudget()
        .inNamespace("default")
        .withLabel("storage.sys/cluster", test.cluster().name())
        .list()
        .getItems()
        .getFirst()
        .getStatus()
        .getDisruptionsAllowed();
  }

  private void within(
      int seconds, long sinceNanos, TestCluster test, String what, BooleanSupplier holds) {
    test.awaitThat(what, PATIENCE, holds);
    Duration took = Duration.ofNanos(System.nanoTime() - sinceNanos);
    System.out.printf("e2e: %s after %d ms%n", what, took.toMillis());
    speed.require("the wait until " + what, took, Duration.ofSeconds(seconds));
  }

  private static int put(String address, String key) {
    return call("PUT", address, key);
  }

  /** Uses a new connection, so that a Service chooses a pod again. Returns 0 without an answer. */
  private static int call(String method, String address, String key) {
    var request =
        HttpRequest.newBuilder(URI.create("http://%s:8080/kv/%s".formatted(address, key)))
            .timeout(Duration.ofSeconds(10))
            .header("Content-Type", "application/octet-stream")
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    try (var http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build()) {
      return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
          .thenApply(HttpResponse::statusCode)
          .exceptionally(failure -> {
            System.out.printf("e2e: no response to %s: %s%n", request, failure);
            return 0;
          })
          .join();
    }
  }
}
