package sys.storage.harness.lab.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.lab.operator.OperatedCluster.LONG;
import static sys.storage.harness.lab.operator.OperatedCluster.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.patience.Eventually;

/**
 * The operator's dealings with the API server: server-side apply, status, events, deletion, and
 * silence when there is nothing to do. The image does not exist, so no node ever answers.
 */
@Tag("long")
final class OperatorApiTest {

  private static final String MISSING_IMAGE = "local/no-such-image:none";
  static final String SPEC = "{image: '" + MISSING_IMAGE + "'}";

  /** Longer than the kubelet's and the operator's shortest intervals together. */
  private static final Duration QUIET = Duration.ofSeconds(8);

  static Stream<ApiServer> servers() {
    return ApiServer.all();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void aMissingImageShowsInAConditionAndAnEventAndThenNothingIsWritten(ApiServer server) {
    try (var cluster = OperatedCluster.on(server)) {
      cluster.create(SPEC);

      await("the workload is applied")
          .until(() ->
              Stream.of(
                      cluster.statefulSet(),
                      cluster.service("peers"),
                      cluster.service("client"),
                      cluster.budget())
                  .allMatch(object -> object.get() != null));
      await("the missing image is reported")
          .untilAsserted(() -> {
            Condition degraded = cluster.condition("Degraded");
            assertThat(degraded.getStatus()).isEqualTo("True");
            assertThat(degraded.getMessage())
                .contains(MISSING_IMAGE)
                .contains("pod demo-0")
                .contains("ImagePullBackOff")
                .contains("spec.image")
                .contains("kubectl describe pod -n " + cluster.namespace() + " demo-0");
            assertThat(cluster.eventReasons()).contains(degraded.getReason());
          });
      assertThat(cluster.get().getStatus().observedGeneration()).isEqualTo(1L);

      // Pods pull in vain again and again: their status changes, what the operator says does not.
      awaitSilence(cluster);
    }
  }

  /** Waits until the operator writes nothing more. */
  static void awaitSilence(OperatedCluster cluster) {
    var before = new AtomicReference<>("");
    Eventually.await("the operator is silent")
        .atMost(LONG)
        .pollInterval(Duration.ofMillis(500))
        .during(QUIET)
        .until(() -> {
          String now = versions(cluster);
          return now.equals(before.getAndSet(now));
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void aForeignChangeOfAnObjectIsRepaired(ApiServer server) {
    try (var cluster = OperatedCluster.on(server)) {
      cluster.create(SPEC);
      var peers = cluster.service("peers");
      await("the workload is applied").until(() -> peers.get() != null);
      await("the budget is applied").until(() -> cluster.budget().get() != null);
      peers.edit(service -> {
        service.getSpec().setPublishNotReadyAddresses(false);
        return service;
      });
      await("the service is as it was")
          .until(() -> Boolean.TRUE.equals(peers.get().getSpec().getPublishNotReadyAddresses()));
      peers.delete();
      await("the service is there again").until(() -> peers.get() != null);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("servers")
  void deletingTheResourceLeavesOnlyTheClaims(ApiServer server) {
    try (var cluster = OperatedCluster.on(server)) {
      cluster.create(SPEC);
      await("there are claims").until(() -> !cluster.claims().isEmpty());
      cluster.delete();
      await("only the claims are left")
          .until(() -> cluster.objects().size() == cluster.claims().size());
      assertThat(cluster.claims()).isNotEmpty().noneMatch(HasMetadata::isMarkedForDeletion);
    }
  }

  /** Versions of what only the operator writes, and its events. */
  private static String versions(OperatedCluster cluster) {
    return "%s %s %s %s %s"
        .formatted(
            version(cluster.get()),
            version(cluster.service("peers").get()),
            cluster.budget().get().getMetadata().getGeneration(),
            cluster.statefulSet().get().getMetadata().getGeneration(),
            cluster.events().map(OperatorApiTest::version).sorted().toList());
  }

  private static String version(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }
}
