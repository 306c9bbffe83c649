package sys.storage.harness.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.operator.workload.Labels;

class NodeReachTest {

  private static final URI TUNNEL = URI.create("http://127.0.0.1:1");

  private static final Pod POD =
      new PodBuilder()
          .withNewMetadata()
          .withName("demo-0")
          .addToLabels(Labels.CLUSTER, "demo")
          .endMetadata()
          .withNewSpec()
          .endSpec()
          .withNewStatus()
          .withPodIP(InetAddress.getLoopbackAddress().getHostAddress())
          .addNewCondition()
          .withType("Ready")
          .withStatus("True")
          .endCondition()
          .endStatus()
          .build();

  /** Stands in for a port forward. Nothing connects to its address. */
  private static final class Tunnel implements NodeReach {
    @Override
    public Optional<URI> reach(Pod pod, int port) {
      return Optional.of(TUNNEL);
    }

    @Override
    public void close() {}
  }

  @Test
  void aMemberThatAnswersAtThePodAddressIsReachedDirectly() throws IOException {
    for (IntFunction<NodeReach> reach :
        List.<IntFunction<NodeReach>>of(NodeReachTest::either, VerifiedReach::new)) {
      assertThat(reachOfServerThatAnswers(reach, 200, "{\"member\":{\"name\":\"demo-0\"}}"))
          .isNotEqualTo(TUNNEL)
          .hasHost(POD.getStatus().getPodIP());
    }
  }

  /** On a laptop, a proxy or a VPN may accept connections to the pod addresses of kind. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "404 | not found",
        "200 | <html>please sign in</html>",
        "200 | {\"status\":\"ok\"}",
        "200 | {\"member\":{\"name\":\"other-0\"}}"
      })
  void anotherServerAtThePodAddressIsNotUsed(int status, String body) throws IOException {
    assertThat(reachOfServerThatAnswers(NodeReachTest::either, status, body)).isEqualTo(TUNNEL);
    assertThatThrownBy(() -> reachOfServerThatAnswers(VerifiedReach::new, status, body))
        .hasMessageContaining("demo-0 is ready, but does not answer");
  }

  @Test
  void aBenchmarkGetsNoAddressBeforeAPodIsReady() {
    Pod starting = new PodBuilder(POD).editStatus().withConditions(List.of()).endStatus().build();

    assertThat(new VerifiedReach(TUNNEL.getPort()).reach(starting, NodeReach.API_PORT)).isEmpty();
  }

  private static NodeReach either(int port) {
    return new EitherReach(new Tunnel(), port);
  }

  private static URI reachOfServerThatAnswers(
      IntFunction<NodeReach> ofPort, int status, String body) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    server.start();
    int port = server.getAddress().getPort();
    try (NodeReach reach = ofPort.apply(port)) {
      return reach.reach(POD, port).orElseThrow();
    } finally {
      server.stop(0);
    }
  }
}
