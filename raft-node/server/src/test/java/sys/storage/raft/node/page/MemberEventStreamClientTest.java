package sys.storage.raft.node.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.jetty.NodeHttpClient;
import sys.storage.raft.node.telemetry.LogSetup;
import sys.storage.raft.node.transport.PeerAddresses;

class MemberEventStreamClientTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final MemberId OTHER = new MemberId("demo-1", new UUID(0, 1));

  private static final String STATUS =
      """
      {"member":{"name":"demo-1","incarnation":"00000000-0000-0000-0000-000000000001"},
      "state":"active","role":"follower","term":7,
      "configuration":{"index":1,"committed":true,"voters":[],"outgoing":[],"learners":[],"learnersNext":[]},
      "operatorEpoch":1,"commitIndex":9,"appliedIndex":9,"durableIndex":9,"lastIndex":9,"lastTerm":7,
      "snapshotIndex":0,"revision":3,"peers":[],"mode":"safe","violations":[]}
      """;

  private record At(URI uri) implements PeerAddresses {
    @Override
    public URI peer(MemberId member) {
      return uri;
    }

    @Override
    public URI client(MemberId member) {
      return uri;
    }

    @Override
    public URI etcd(MemberId member) {
      return uri;
    }

    @Override
    public URI admin(MemberId member) {
      return uri;
    }
  }

  /** A rolling update has both. */
  @Test
  void aMemberOfAnEarlierReleaseIsAskedForItsStatus() throws Exception {
    HttpServer earlier =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    earlier.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean known = exchange.getRequestURI().getPath().equals("/status");
            byte[] body = (known ? STATUS : "{}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(known ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    earlier.start();
    var uri = URI.create("http://127.0.0.1:" + earlier.getAddress().getPort());
    try (var calls = new NodeHttpClient(Optional.empty())) {
      var stream =
          new MemberEventStreamClient(new At(uri), calls, new MemberId("demo-0", new UUID(0, 0)));
      List<MemberObservation> seen = new ArrayList<>();
      assertThat(stream.follow(OTHER, seen::add)).isTrue();
      assertThat(seen).singleElement().returns(7L, sight -> sight.status().term());
      earlier.stop(0);
      assertThat(stream.follow(OTHER, seen::add)).isFalse();
    }
  }
}
