package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.engine.admin.export.SnapshotOffer;

@Tag("long")
class MemberAdminClientTest {

  private static final Duration SILENCE = Duration.ofSeconds(2);

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String member = "http://127.0.0.1:" + server.getAddress().getPort();
  private final MemberAdminClient calls =
      new MemberAdminClient(Optional.empty(), AdminSecrets.NONE, SILENCE);

  MemberAdminClientTest() throws IOException {
    server.start();
  }

  @AfterEach
  void close() throws IOException {
    calls.close();
    server.stop(0);
  }

  @Test
  void anAnswerMayTakeAnyTimeWhileItsBytesMove() {
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(500, 0);
          try (OutputStream body = exchange.getResponseBody()) {
            for (int i = 0; i < 25; i++) {
              Uninterruptibles.sleepUninterruptibly(SILENCE.dividedBy(20));
              body.write('x');
              body.flush();
            }
          }
        });

    assertThatThrownBy(() -> calls.isCurrent(member)).hasMessageEndingWith("x".repeat(25));
  }

  @Test
  void aSilentMemberIsGivenUp() {
    server.createContext("/", _ -> {});

    assertThatThrownBy(() -> calls.isCurrent(member)).hasMessageContaining("does not answer");
  }

  @Test
  void aHeldSnapshotIsReadAgainEvenAfterAFailure() throws Exception {
    var reads = new CountDownLatch(2);
    server.createContext(
        "/admin/backup/7/99",
        exchange -> {
          reads.countDown();
          exchange.close();
        });
    var offer = new SnapshotOffer(new UUID(0, 1), "n0", 7, 5, 100, Optional.empty(), true);

    try (var _ = calls.hold(member, offer)) {
      assertThat(reads.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }
}
