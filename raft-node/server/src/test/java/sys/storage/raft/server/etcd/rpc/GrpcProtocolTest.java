package sys.storage.raft.server.etcd.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** What clients, proxies and monitoring see of calls that are refused, late or quiet. */
class GrpcProtocolTest extends SharedCluster {

  private static final String PUT = "/etcdserverpb.KV/Put";

  /** A gRPC message whose first field is the key "k". */
  private static final byte[] KEY = {0, 0, 0, 0, 3, 10, 1, 'k'};

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 1);
  }

  private RawStream connect() throws IOException {
    return new RawStream(cluster().leader().etcd());
  }

  private String metrics() throws Exception {
    return Http.get(cluster().leader().api().resolve("/metrics")).body();
  }

  private void awaitHandled(String method, String code, int calls) {
    String series =
        "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"%s\"".formatted(code, method);
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(
                    metrics()
                        .lines()
                        .filter(line -> line.startsWith(series))
                        .filter(line -> !line.contains("grpc.health")))
                .singleElement()
                .asString()
                .endsWith(" " + calls + ".0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT", "OPTIONS"})
  void onlyPostExecutesACall(String method) throws Exception {
    try (RawStream stream = connect();
        var client = new EtcdClient(cluster().leader().etcd())) {
      stream.open(RawStream.call(PUT).method(method));
      stream.send(KEY, true);
      assertThat(stream.nextHeaders())
          .containsEntry(":status", "405")
          .containsEntry("grpc-status", "13");
      assertThat(client.get("k")).isEmpty();
    }
  }

  @Test
  void aRefusedStreamIsResetWithoutAnError() throws Exception {
    try (RawStream stream = connect()) {
      stream.open(RawStream.call("/unknown/Method"));
      assertThat(stream.nextHeaders()).containsEntry("grpc-status", "12");
      assertThat(stream.nextReset()).isEqualTo(Http2Error.NO_ERROR);
    }
  }

  private Map<String, String> sendCompressed(Http2Headers headers) throws Exception {
    try (RawStream stream = connect()) {
      stream.open(headers);
      stream.send(new byte[] {1, 0, 0, 0, 1, 0}, true);
      return stream.nextHeaders();
    }
  }

  @Test
  void theRefusalOfAnUnknownCompressionOffersGzip() throws Exception {
    assertThat(sendCompressed(RawStream.call(PUT).add("grpc-encoding", "snappy")))
        .containsEntry("grpc-status", "12")
        .containsEntry("grpc-accept-encoding", "gzip");
  }

  @Test
  void aCompressedMessageWithoutAnEncodingIsAnInternalError() throws Exception {
    assertThat(sendCompressed(RawStream.call(PUT))).containsEntry("grpc-status", "13");
    assertThat(sendCompressed(RawStream.call(PUT).add("grpc-encoding", "identity")))
        .containsEntry("grpc-status", "13");
  }

  @Test
  void aCallThatMissesItsDeadlineIsCountedAndLogged() throws Exception {
    try (RawStream stream = connect();
        var log = new LogWatch()) {
      stream.open(RawStream.call("/etcdserverpb.KV/DeleteRange").add("grpc-timeout", "1S"));
      stream.send(KEY, false);
      awaitHandled("DeleteRange", "DeadlineExceeded", 1);
      awaitLine(log, "slow request: .*DeleteRange\" keys=\"k\" result=DEADLINE_EXCEEDED .*");
    }
  }

  private static void awaitLine(LogWatch log, String form) {
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() -> assertThat(log.messages()).anyMatch(line -> line.matches(form)));
  }

  @Test
  void aCallThatEndsLongBeforeItsDeadlineCountsAsCancelled() throws Exception {
    try (RawStream stream = connect()) {
      stream.open(RawStream.call("/etcdserverpb.KV/Compact").add("grpc-timeout", "1H"));
      stream.socket().shutdownOutput();
      awaitHandled("Compact", "Canceled", 1);
    }
  }

  @Test
  void theWaitForALockIsNeitherSlowNorAFailure() throws Exception {
    try (RawStream holder = connect();
        RawStream waiter = connect();
        var log = new LogWatch()) {
      holder.open(RawStream.call("/v3lockpb.Lock/Lock"));
      holder.send(KEY, true);
      awaitHandled("Lock", "OK", 1);
      waiter.open(RawStream.call("/v3lockpb.Lock/Lock").add("grpc-timeout", "1S"));
      waiter.send(KEY, true);
      awaitHandled("Lock", "Canceled", 1);

      assertThat(metrics().lines().filter(line -> line.contains("\"Lock\"")))
          .noneMatch(line -> line.startsWith("grpc_server_handling"));
      assertThat(log.messages()).noneMatch(line -> line.contains("Lock/Lock"));
    }
  }

  @Test
  void countersExistBeforeTheirFirstEvent() {
    awaitHandled("LeaseRevoke", "Unavailable", 0);
  }

  /** With a little room, the member accepts a stream, but cannot keep the stream open. */
  @ParameterizedTest
  @CsvSource({
    "KV, Txn, 1, 8, ResourceExhausted",
    "Watch, Watch, 1, 14, Unavailable",
    "Lease, LeaseKeepAlive, 0.96, 14, Unavailable"
  })
  void aFullMemberRefusesInTheWayThatClientsRecognize(
      String service, String method, double fill, String code, String name) throws Exception {
    try (RawStream stream = connect();
        var log = new LogWatch()) {
      MemoryPool connections =
          cluster().leader().process().store().account().pool(Share.CONNECTIONS);
      try (MemoryPool.Reservation others = connections.newReservation()) {
        others.setTo((long) (connections.limitBytes() * fill));
        stream.open(RawStream.call("/etcdserverpb.%s/%s".formatted(service, method)));
        Map<String, String> trailers = stream.nextHeaders();
        assertThat(trailers)
            .containsEntry("grpc-status", code)
            .containsEntry("grpc-message", "etcdserver: too many requests");
        assertThat(trailers.get("raft-reason")).contains("connections");
        assertThat(stream.nextReset()).isEqualTo(Http2Error.NO_ERROR);
      }
      awaitHandled(method, name, 1);
      awaitLine(log, "refused request: .*/" + method + "\" .* reason=.*connections.*");
    }
  }

  @Test
  void aJsonStreamIsAnsweredWhileItsBodyIsOpen() throws Exception {
    try (RawStream stream = connect()) {
      stream.open(RawStream.call("/v3/watch").set("content-type", "application/json"));
      stream.send("{\"create_request\":{\"key\":\"dw==\"}}".getBytes(UTF_8), false);
      assertThat(stream.nextLine()).contains("\"created\":true");
      stream.send("{\"cancel_request\":{}}".getBytes(UTF_8), false);
      assertThat(stream.nextLine()).contains("\"canceled\":true");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aQuietConnectionIsProbedWithinThirtySeconds() throws Exception {
    try (RawStream stream = connect()) {
      // Timer 02 is the keepalive timer. The kernel shows it in hundredths of a second.
      Pattern timer =
          Pattern.compile(
              ":%04X \\w+:%04X 01 \\S+ 02:(\\w+)"
                  .formatted(stream.socket().getPort(), stream.socket().getLocalPort()));
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(() -> {
            Matcher found = timer.matcher(sockets("tcp") + sockets("tcp6"));
            assertThat(found.find()).isTrue();
            assertThat(Long.parseLong(found.group(1), 16)).isLessThanOrEqualTo(3_000);
          });
    }
  }

  private static String sockets(String protocol) throws IOException {
    Path table = Path.of("/proc/net", protocol);
    return Files.exists(table) ? Files.readString(table) : "";
  }
}
