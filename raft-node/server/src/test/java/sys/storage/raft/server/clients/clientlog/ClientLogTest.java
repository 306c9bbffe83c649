package sys.storage.raft.server.clients.clientlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.server.testing.LogWatch;

class ClientLogTest {

  private static final RequestCost SLOW = new RequestCost(300_000_000, 1, 2);
  private static final RequestCost LARGE = new RequestCost(0, 1, (1 << 20) - 1);
  private static final AnsweredRequest REQUEST = new AnsweredRequest("app", "Get", List.of(), "OK");

  private final AtomicLong nanos = new AtomicLong();
  private final ClientLog log = new ClientLog(nanos::get);
  private final LogWatch watch = new LogWatch();

  @AfterEach
  void stopWatching() {
    watch.close();
  }

  private static InetSocketAddress client(int host, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral("127.9.9." + host), port);
  }

  private List<String> lines() {
    return watch.messages().stream().filter(line -> line.contains("client=127.9.9.")).toList();
  }

  @Test
  void aRequestIsExpensiveFrom300MillisecondsOrOneMebibyte() {
    assertThat(List.of(SLOW, LARGE)).allMatch(RequestCost::isSlowOrLarge);
    assertThat(new RequestCost(SLOW.nanos() - 1, 0, LARGE.responseBytes()).isSlowOrLarge())
        .isFalse();
  }

  @Test
  void aFloodHidesNeitherOtherHostsNorOtherKindsOfLines() {
    for (int port = 1; port <= 1_000; port++) {
      log.expensive(client(1, port), SLOW, () -> REQUEST);
    }
    log.expensive(client(2, 7), SLOW, () -> REQUEST);
    log.expensive(client(1, 7), LARGE, () -> REQUEST);

    assertThat(lines())
        .hasSize(LineLimiter.LINES_PER_HOST + 2)
        .endsWith(
            "slow request: client=127.9.9.2:7 user=\"app\" request=\"Get\" result=OK"
                + " request_bytes=1 response_bytes=2 millis=300 omitted_lines=995",
            "large request: client=127.9.9.1:7 user=\"app\" request=\"Get\" result=OK"
                + " request_bytes=1 response_bytes=1048575 millis=0");
  }

  @Test
  void manyHostsShareOneLimitInEachPeriod() {
    for (int period = 1; period <= 3; period++) {
      for (int host = 1; host <= 200; host++) {
        log.failedLogin(client(host, 1), "app", "wrong password");
      }
      assertThat(lines()).hasSize(period * LineLimiter.LINES);
      nanos.addAndGet(LineLimiter.PERIOD_NANOS);
    }
  }

  @Test
  void aClientsTextStaysShortAndInsideItsField() {
    var random = new Random(1);
    for (int host = 1; host <= LineLimiter.LINES; host++) {
      var bytes = new byte[random.nextInt(2_000)];
      random.nextBytes(bytes);
      String text = new String(bytes, UTF_8);
      log.refused(
          client(host, 1),
          text,
          () -> new AnsweredRequest(text, text, List.of(AnsweredRequest.Keys.of(bytes)), "OK"));
    }
    String quoted = "\"(?:[ -~&&[^\"\\\\]]|\\\\[0-7]{3}|\\\\[ -~]){0,203}+\"";
    String form =
        "refused request: client=\\S+ user=Q request=Q keys=Q result=OK reason=Q"
            .replace("Q", quoted);
    assertThat(lines()).hasSize(LineLimiter.LINES).allMatch(line -> line.matches(form));
  }
}
