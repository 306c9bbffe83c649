package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.MemberView;

/**
 * More clients than one would want, at members with the default settings, one of which is killed in
 * the middle: none of the others ends, other clients are served, and nothing is lost.
 */
@Tag("cluster")
@Tag("crowd")
@Live
class CrowdTest {

  private static final int WRITES = 50;
  private static final String LARGE = "v".repeat(1_000_000);
  private static final String ASK = "GET /kv?limit=1 HTTP/1.1\r\nHost: x\r\n\r\n";

  /** Numbers the large keys in turn, so that the first one exists for those who read it. */
  private static final AtomicInteger NEXT = new AtomicInteger();

  private static void skip(InputStream in, int bytes) throws IOException {
    in.skipNBytes(bytes);
  }

  private static void ask(Socket socket, InputStream in) throws IOException, InterruptedException {
    Crowd.send(socket, ASK);
    skip(in, Crowd.head(in));
    Thread.sleep(2_000 + ThreadLocalRandom.current().nextInt(2_000));
  }

  private static void writeLarge(Socket socket, InputStream in) throws IOException {
    String key = "/kv/large-" + NEXT.getAndIncrement() % 20;
    Crowd.send(
        socket,
        "PUT %s HTTP/1.1\r\nHost: x\r\nContent-Type: application/octet-stream\r\nContent-Length: %d\r\n\r\n"
            .formatted(key, LARGE.length()));
    Crowd.send(socket, LARGE);
    skip(in, Crowd.head(in));
    Crowd.send(
        socket,
        "GET %s HTTP/1.1\r\nHost: x\r\nAccept: application/octet-stream\r\n\r\n".formatted(key));
    skip(in, Crowd.head(in));
  }

  private static void readSlowly(Socket socket, InputStream in)
      throws IOException, InterruptedException {
    Crowd.send(
        socket, "GET /kv/large-0 HTTP/1.1\r\nHost: x\r\nAccept: application/octet-stream\r\n\r\n");
    for (int left = Crowd.head(in); left > 0; left -= 20_000) {
      skip(in, Math.min(left, 20_000));
      Thread.sleep(500);
    }
  }

  private static void watch(Socket socket, InputStream in) throws IOException {
    Crowd.send(socket, "GET /watch?prefix=none HTTP/1.1\r\nHost: x\r\n\r\n");
    Crowd.head(in);
    while (true) {
      Crowd.line(in); // Heartbeats.
    }
  }

  /** Kills a member while the crowd is there, and waits until it serves again. */
  private static void withstand(TestCluster test, int size, Crowd.Habit habit) {
    List<MemberView> members = test.members();
    try (var crowd = new Crowd(size, test::apiAddresses, habit)) {
      try {
        test.awaitThat("the crowd is there: " + size, () -> crowd.connected() > size * 9 / 10);
      } catch (AssertionError e) {
        throw new AssertionError(
            "%d clients are connected; errors: %s".formatted(crowd.connected(), crowd.failures()),
            e);
      }
      test.awaitWrites(WRITES);
      test.kill(List.of(members.getLast()));
      test.awaitWrites(WRITES);
      test.awaitReady(members.size());
      test.awaitWrites(WRITES);
    }
  }

  @Test
  void noCrowdEndsAMember(Clusters clusters) throws IOException {
    TestCluster test = clusters.create("crowd", 3);
    try (FollowingLoad _ = test.startLoad()) {
      withstand(test, 5_000, CrowdTest::ask);
      withstand(test, 300, (socket, in) -> writeLarge(socket, in));
      withstand(test, 100, CrowdTest::readSlowly);
      withstand(test, 1_000, (socket, in) -> watch(socket, in));
    }
    assertThat(test.members())
        .extracting(member -> Restarts.of(member.pod()))
        .as("only the member that was killed has started again, once for each crowd")
        .containsExactly(0, 0, 4);
    test.assertNothingLost(true);
  }
}
