package sys.storage.raftcluster.operator.process.election;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a Lease that was lost, moved or stamped by a wrong clock comes to. */
class LeaseTest {

  private static final Instant NOW = Instant.parse("2026-01-01T10:00:00Z");

  private final List<String> patches = new CopyOnWriteArrayList<>();
  private String holder = "me";
  private Instant renewed = NOW;
  private int version = 1;
  private HttpServer server;
  private KubernetesClient client;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .build())
            .build();
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    if (exchange.getRequestMethod().equals("PATCH")) {
      patches.add(body);
    }
    byte[] lease =
        """
        {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
         "metadata": {"name": "lease", "namespace": "default", "resourceVersion": "%d"},
         "spec": {"holderIdentity": "%s", "leaseDurationSeconds": 15, "leaseTransitions": 1, "renewTime": "%s"}}
        """
            .formatted(version, holder, renewed.toString().replace("Z", ".000000Z"))
            .getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, lease.length);
    exchange.getResponseBody().write(lease);
    exchange.close();
  }

  private LeaseOperatorEpoch epoch() {
    return new LeaseOperatorEpoch(client, "default", "lease", "me");
  }

  @Test
  void whoeverHoldsTheLeaseGoesAboveWhatNodesKnow() {
    LeaseOperatorEpoch epoch = epoch();
    assertThat(epoch.getAsLong()).isEqualTo(2);
    assertThat(epoch.raiseAbove(7)).isTrue();
    assertThat(epoch.getAsLong()).isEqualTo(8);
    assertThat(epoch.raiseAbove(3)).as("for another cluster").isTrue();
    assertThat(epoch.getAsLong()).isEqualTo(8);
  }

  @Test
  void anOperatorThatWasSucceededDoesNot() {
    LeaseOperatorEpoch epoch = epoch();
    assertThat(epoch.getAsLong()).isEqualTo(2);
    holder = "another";
    assertThat(epoch.raiseAbove(7)).isFalse();
    assertThat(epoch.getAsLong()).isEqualTo(2);
  }

  @Test
  void twoOperatorsWithALeaseEachDoNotOutbidEachOtherForEver() {
    LeaseOperatorEpoch epoch = epoch();
    long other = 10;
    while (epoch.raiseAbove(other) && other < 100) {
      other = epoch.getAsLong() + 1;
    }
    assertThat(other).isLessThan(100);
  }

  private LeaseReleaser standby() {
    return new LeaseReleaser(client, "default", "lease", "me", () -> NOW);
  }

  private static long seconds(long count) {
    return TimeUnit.SECONDS.toNanos(count);
  }

  @Test
  void aLeaseOfTheFutureThatNobodyRenewsIsFreed() {
    holder = "gone";
    renewed = NOW.plusSeconds(600);
    LeaseReleaser lease = standby();
    assertThat(lease.isWaitedFor(seconds(0))).isTrue();
    assertThat(lease.isWaitedFor(seconds(14))).isTrue();
    assertThat(patches).as("before it has run out").isEmpty();
    assertThat(lease.isWaitedFor(seconds(17))).isTrue();
    assertThat(patches)
        .singleElement()
        .satisfies(patch ->
            assertThat(patch)
                .contains("\"holderIdentity\":null")
                .contains("\"resourceVersion\":\"1\""));
  }

  @Test
  void aLeaseThatIsRenewedIsLeftAlone() {
    holder = "alive";
    renewed = NOW.plusSeconds(600);
    LeaseReleaser lease = standby();
    for (int second = 0; second < 60; second += 10) {
      version++;
      assertThat(lease.isWaitedFor(seconds(second))).isTrue();
    }
    assertThat(patches).isEmpty();
    holder = "me";
    assertThat(lease.isWaitedFor(seconds(60))).isFalse();
  }
}
