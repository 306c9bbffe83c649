package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LimitRangeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** A member whose memory limit comes from its namespace, and not from the spec. */
@Tag("real")
@Live
@Isolated("the LimitRange applies to every new pod of the namespace")
class LimitRangeTest {

  private static final Quantity LIMIT = new Quantity("384Mi");
  private static final String MEMBER = "limited-0";
  private static final byte[] VALUE = new byte[512 << 10];
  private static final int VALUES_IN_LIMIT = 768;

  @Test
  void aMemberFillsUpRefusesWritesAndIsNeverKilled(Laboratory laboratory, Clusters clusters)
      throws IOException, InterruptedException {
    var range =
        laboratory
            .kubernetes()
            .limitRanges()
            .inNamespace("default")
            .resource(
                new LimitRangeBuilder()
                    .withNewMetadata()
                    .withName("usual")
                    .endMetadata()
                    .withNewSpec()
                    .addNewLimit()
                    .withType("Container")
                    .addToDefault("memory", LIMIT)
                    .endLimit()
                    .endSpec()
                    .build());
    range.create();
    clusters.afterwards(range::delete);
    TestCluster test = clusters.create("limited", 1);

    assertThat(fill(test, "first-")).as("values stored").isBetween(100, 180);
    test.awaitThat("the status says Full", () -> test.reports("Degraded", "Full"));
    assertLimitedAndNeverKilled(test);

    Pod first = test.member(MEMBER).pod();
    laboratory.kubernetes().pods().inNamespace("default").withName(MEMBER).delete();
    test.awaitThat(
        "a new pod is ready",
        () ->
            test.cluster().pods().stream()
                .filter(pod -> !pod.getMetadata().getUid().equals(first.getMetadata().getUid()))
                .anyMatch(Readiness::isPodReady));

    assertThat(fill(test, "second-")).as("values stored after the restart").isLessThan(30);
    assertLimitedAndNeverKilled(test);
  }

  /** Returns the number of values that were stored before one was refused for lack of room. */
  private static int fill(TestCluster test, String prefix)
      throws IOException, InterruptedException {
    var _ = test.leader();
    URI member = test.apiAddresses().getFirst();
    // KvClient would retry the refused write until its deadline.
    try (var http = HttpClient.newBuilder().sslContext(test.tls()).build()) {
      for (int stored = 0; stored < VALUES_IN_LIMIT; stored++) {
        var put =
            HttpRequest.newBuilder(member.resolve("/kv/" + prefix + stored))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofMinutes(1))
                .header("Content-Type", "application/octet-stream")
                .PUT(HttpRequest.BodyPublishers.ofByteArray(VALUE));
        var response = http.send(put.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
          assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(507);
          return stored;
        }
      }
    }
    throw new AssertionError("the member accepted more data than its memory limit");
  }

  private static void assertLimitedAndNeverKilled(TestCluster test) {
    var member = test.member(MEMBER);
    assertThat(member.pod().getSpec().getContainers().getFirst().getResources().getLimits())
        .containsEntry("memory", LIMIT);
    assertThat((long) test.counter(member, "etcd_server_quota_backend_bytes") >> 20).isEqualTo(79);
    assertThat(Restarts.of(member.pod())).isZero();
  }
}
