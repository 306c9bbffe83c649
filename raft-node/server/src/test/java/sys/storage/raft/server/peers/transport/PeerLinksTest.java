package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.process.telemetry.LogSetup;

/** What waits for what on the way to a peer. */
class PeerLinksTest {

  static {
    LogSetup.configure("warn", "text");
  }

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final MemberId LEADER = new MemberId("leader", new UUID(3, 1));
  private static final MemberId FOLLOWER = new MemberId("follower", new UUID(3, 2));

  private final ConcurrentHashMap<MemberId, URI> addresses = new ConcurrentHashMap<>();
  private final ConcurrentLinkedQueue<Message> received = new ConcurrentLinkedQueue<>();
  private final PeerTransport leader = transport(LEADER, 300_000_000);
  private final PeerTransport follower = transport(FOLLOWER, 200_000_000);
  private final List<HttpPort> ports = new ArrayList<>();

  private PeerTransport transport(MemberId member, long electionTimeoutNanos) {
    return new PeerTransport(
        new PeerPorts(this::port),
        member,
        new CopiedMemberGuard(Optional.empty()),
        PeerAuthenticator.OPEN,
        electionTimeoutNanos,
        Optional.empty(),
        TestAccounts.ordinary(),
        () -> Optional.of(CLUSTER),
        () -> fail("these peers forward no requests"),
        received::add,
        _ -> {});
  }

  @BeforeEach
  void open() throws IOException {
    ports.add(leader.listen(Entrance.LOOPBACK, 0));
    ports.add(follower.listen(Entrance.LOOPBACK, 0));
    addresses.put(FOLLOWER, URI.create("ws://127.0.0.1:" + ports.getLast().port()));
  }

  @AfterEach
  void close() throws IOException {
    for (HttpPort port : ports) {
      port.close();
    }
    leader.close();
    follower.close();
  }

  @Test
  void aHeartbeatDoesNotWaitForLargeEntries() {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          leader.send(List.of(heartbeat()));
          return !received.isEmpty();
        });
    // Both go by the thread of one link, in the order of sending, unless there are two.
    leader.send(List.of(append(1, 8 << 20)));
    leader.send(List.of(heartbeat()));
    await().atMost(PATIENCE).until(() -> appends().size() == 1);
    assertThat(received).last().isInstanceOf(Message.AppendRequest.class);
  }

  @Test
  void aKeptLinkConnectsWithoutAMessageAndAfterThePeersRestart() throws IOException {
    awaitKeptLink();
    ports.removeLast().close();
    await().until(() -> !leader.reaches(FOLLOWER));

    ports.add(follower.listen(Entrance.LOOPBACK, 0));
    addresses.put(FOLLOWER, URI.create("ws://127.0.0.1:" + ports.getLast().port()));
    awaitKeptLink();
    assertThat(received).isEmpty();
  }

  private void awaitKeptLink() {
    await()
        .until(() -> {
          leader.keepLink(CLUSTER, FOLLOWER);
          return leader.reaches(FOLLOWER);
        });
  }

  @Test
  void smallEntriesDoNotOvertakeLargeOnes() {
    leader.send(List.of(append(1, 8 << 20)));
    for (int index = 2; index <= 50; index++) {
      leader.send(List.of(append(index, 10)));
    }
    await().atMost(PATIENCE).until(() -> appends().size() == 50);
    assertThat(appends()).isSorted();
  }

  /** Its leader counts on it for so long, and for no longer. */
  @Test
  void anAnswerToAHeartbeatBringsTheElectionTimeoutOfItsSender() {
    addresses.put(LEADER, URI.create("ws://127.0.0.1:" + ports.getFirst().port()));
    var answer =
        new Message.HeartbeatResponse(
            new Envelope(CLUSTER, FOLLOWER, LEADER, 1), 7, 5, 200_000_000);
    await()
        .atMost(PATIENCE)
        .until(() -> {
          follower.send(List.of(answer));
          return !received.isEmpty();
        });
    assertThat(received).first().isEqualTo(answer);
  }

  private List<Long> appends() {
    return received.stream()
        .filter(Message.AppendRequest.class::isInstance)
        .map(message -> ((Message.AppendRequest) message).previousIndex())
        .toList();
  }

  private static Message heartbeat() {
    return new Message.Heartbeat(new Envelope(CLUSTER, LEADER, FOLLOWER, 1), 0, 0);
  }

  private static Message append(long index, int bytes) {
    return new Message.AppendRequest(
        new Envelope(CLUSTER, LEADER, FOLLOWER, 1),
        index - 1,
        1,
        0,
        List.of(Entry.create(index, 1, 0, Entry.Kind.COMMAND, new byte[bytes])));
  }

  private URI port(MemberId member) {
    return Optional.ofNullable(addresses.get(member)).orElseThrow();
  }
}
