package sys.storage.harness.lab.members.overload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.nodes.NodeProcess;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.raft.client.Login;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;

/**
 * Three clients each fail to log in 30 times a second: with an old password, with guesses, and as
 * unknown users. {@code logins.duration}, such as {@code 10m}, sets how long they do so.
 */
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
final class WrongLoginsTest {

  private static final Duration LENGTH =
      Duration.parse("PT" + System.getProperty("logins.duration", "20s"));
  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofSeconds(1).dividedBy(30);
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(3);
  private static final Duration MAX_LOGIN = Duration.ofSeconds(2);

  /** The bounded caches fill slowly, and the number of waiting logins varies. */
  private static final long MAX_GROWTH_BYTES = 3 << 20;

  private static final String SAME_ADDRESS = "127.0.0.1";
  private static final String OTHER_ADDRESS = "127.0.0.2";
  private static final String OTHER_USER = "other";

  @AutoClose private final SpeedLimits speed = new SpeedLimits();
  private final AtomicLong sent = new AtomicLong();
  private final Map<String, Long> slowestMillis = new TreeMap<>();

  @Test
  void wrongLoginsNeitherDelayAFirstLoginNorFillTheHeap(@TempDir Path root) throws Exception {
    try (Cluster cluster = Cluster.start(root, false)) {
      cluster.enableUsers();
      NodeProcess member = cluster.node(Role.LEADER);
      // A member loads its JSON gateway at the first call.
      logIn(member.etcd(), SAME_ADDRESS, Users.ROOT, Cluster.LIMIT);
      slowestMillis.clear();
      Duration limit = Patience.stretched(MAX_LOGIN);
      ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
      try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
        var _ =
            timer.scheduleAtFixedRate(
                () -> failToLogIn(cluster, requests), 0, INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        logInRepeatedly(cluster, WARM_UP, limit);
        long heap = NodeProcess.liveHeapBytes(member.process());
        Duration cpu = member.cpuTime();
        long before = sent.get();

        logInRepeatedly(cluster, LENGTH, limit);

        long failed = sent.get() - before;
        Duration used = member.cpuTime().minus(cpu);
        long growth = NodeProcess.liveHeapBytes(member.process()) - heap;
        System.out.printf(
            "wrong logins: %d with %d ms of CPU time; live heap %d KiB, then %+d KiB; slowest first logins in ms: %s%n",
            failed, used.toMillis(), heap >> 10, growth >> 10, slowestMillis);
        assertThat(failed).isGreaterThan(2 * LENGTH.dividedBy(INTERVAL));
        assertThat(growth).as("the growth of the live heap").isLessThan(MAX_GROWTH_BYTES);
      } finally {
        requests.shutdownNow();
      }
      cluster.disconnectAndAwaitNoLeftovers();
    }
  }

  private void failToLogIn(Cluster cluster, ExecutorService requests) {
    long number = sent.addAndGet(3);
    var auth =
        AuthGrpc.newFutureStub(cluster.channel(Role.LEADER))
            .withDeadlineAfter(Duration.ofSeconds(2));
    var _ = auth.authenticate(Users.login(Users.APPLICATION, "old"));
    var _ = auth.authenticate(Users.login(Users.APPLICATION, "guess-" + number));
    var _ =
        requests.submit(() -> {
          try (Client client = cluster.client(Role.LEADER, Client.Manner.PLAIN)) {
            return client.httpAs(new Login("user-" + number, "guess"));
          }
        });
  }

  private void logInRepeatedly(Cluster cluster, Duration length, Duration limit)
      throws IOException {
    var auth = AuthGrpc.newBlockingStub(cluster.channel(Role.LEADER));
    URI member = cluster.node(Role.LEADER).etcd();
    long end = System.nanoTime() + length.toNanos();
    while (System.nanoTime() - end < 0 && !cluster.anyEndsWithin(BETWEEN_ROUNDS)) {
      logIn(member, OTHER_ADDRESS, Users.APPLICATION, limit);
      // The member cannot remember the password of a new account.
      var _ =
          auth.userAdd(
              AuthUserAddRequest.newBuilder()
                  .setName(OTHER_USER)
                  .setPassword(Users.PASSWORD)
                  .build());
      logIn(member, SAME_ADDRESS, OTHER_USER, limit);
      var _ = auth.userDelete(AuthUserDeleteRequest.newBuilder().setName(OTHER_USER).build());
      logIn(member, SAME_ADDRESS, Users.APPLICATION, limit);
    }
    cluster.assertAllSurvived();
  }

  /** Logs in on a new connection. */
  private void logIn(URI member, String from, String user, Duration limit) throws IOException {
    String client = user + " at " + from;
    String body = GatewayJson.of(Users.login(user, Users.PASSWORD));
    String request =
        "POST /v3/auth/authenticate HTTP/1.1\r\nHost: member\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(body.length(), body);
    long begun = System.nanoTime();
    try (var socket =
        new Socket(member.getHost(), member.getPort(), InetAddress.ofLiteral(from), 0)) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      var response = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      assertThat(response.readLine()).as("the login of " + client).startsWith("HTTP/1.1 200");
    }
    Duration taken = Duration.ofNanos(System.nanoTime() - begun);
    slowestMillis.merge(client, taken.toMillis(), Math::max);
    speed.require("the login of " + client, taken, limit);
  }
}
