package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.RequestMemory;
import sys.storage.raft.server.process.telemetry.LogSetup;

/** Answers that the socket cannot take at once. Between pods that begins at about 100 KB. */
class SpooledResponseTest {

  static {
    LogSetup.configure("warn", "text");
  }

  /** More than the buffers of a loopback connection hold. */
  private static final int BYTES = 16 << 20;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClientThatReadsOnlyAfterTheRouteHasEndedGetsEveryByte(boolean withLength) throws Exception {
    var value = new byte[BYTES];
    new Random(1).nextBytes(value);
    var memory = TestAccounts.ordinary();
    try (HttpPort port =
            HttpPort.open(
                "test",
                Entrance.LOOPBACK,
                0,
                memory,
                1,
                Optional.empty(),
                config ->
                    config.routes.get(
                        "/large",
                        ctx -> {
                          RequestMemory.of(ctx).take(BYTES);
                          if (withLength) {
                            ctx.res().setContentLength(BYTES);
                          }
                          ctx.result(value);
                        }));
        var client = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + "/large")).build();
      try (InputStream body =
          client.send(request, HttpResponse.BodyHandlers.ofInputStream()).body()) {
        await("the route has given its memory back")
            .until(() -> memory.newReservation(Share.ADMIN).tryTake(BYTES));

        assertThat(Arrays.mismatch(body.readAllBytes(), value)).isEqualTo(-1);
      }
    }
  }
}
