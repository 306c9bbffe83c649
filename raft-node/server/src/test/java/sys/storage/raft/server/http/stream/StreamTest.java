package sys.storage.raft.server.http.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamRecord;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamReply.Status;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

class StreamTest extends SharedCluster {

  private static final UUID CLIENT = UUID.randomUUID();

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.of(directory, 3);
  }

  @Test
  void oneFrameCarriesManyOperations() throws Exception {
    var requests = new ArrayList<StreamRequest>();
    for (int i = 0; i < 500; i++) {
      requests.add(new StreamRequest.Put(i, CLIENT, 0, key("s" + i), ("v" + i).getBytes(UTF_8)));
    }

    Map<Long, StreamReply> written = exchange(leader(), requests);
    assertThat(written.values()).extracting(StreamReply::status).containsOnly(Status.OK);
    assertThat(written.values()).extracting(StreamReply::revision).doesNotHaveDuplicates();

    Map<Long, StreamReply> read =
        exchange(
            leader(),
            List.of(
                new StreamRequest.Get(1, Consistency.LINEARIZABLE, key("s499")),
                new StreamRequest.Get(2, Consistency.LEASE, key("s0")),
                new StreamRequest.Get(3, Consistency.LOCAL, key("none")),
                new StreamRequest.Delete(4, CLIENT, 0, key("never"))));
    assertThat(new String(reply(read, 1).payload(), UTF_8)).isEqualTo("v499");
    assertThat(new String(reply(read, 2).payload(), UTF_8)).isEqualTo("v0");
    assertThat(reply(read, 3).status()).isEqualTo(Status.NOT_FOUND);
    assertThat(reply(read, 4).status()).isEqualTo(Status.NOT_FOUND);
  }

  @Test
  void aReadTellsTheKeysCreationAndVersion() throws Exception {
    List<StreamRequest> puts =
        List.of(
            new StreamRequest.Put(1, CLIENT, 0, key("told"), key("a")),
            new StreamRequest.Put(2, CLIENT, 0, key("told"), key("b")));
    Map<Long, StreamReply> written = exchange(leader(), puts);

    StreamReply read =
        reply(
            exchange(
                leader(),
                List.of(new StreamRequest.Read(3, Consistency.LINEARIZABLE, key("told")))),
            3);
    assertThat(read.revision()).isEqualTo(reply(written, 2).revision());
    assertThat(StreamRecord.decode(read.payload()))
        .usingRecursiveComparison()
        .isEqualTo(new StreamRecord(reply(written, 1).revision(), 2, key("b")));
  }

  @Test
  void aRepeatedSequenceIsExecutedOnce() throws Exception {
    Map<Long, StreamReply> replies =
        exchange(
            leader(),
            List.of(
                new StreamRequest.Put(1, CLIENT, 1, key("once"), key("a")),
                new StreamRequest.Put(2, CLIENT, 1, key("once"), key("a"))));

    assertThat(reply(replies, 2).revision()).isEqualTo(reply(replies, 1).revision());
  }

  @Test
  void aFollowerNamesTheLeader() throws Exception {
    String leader = leader().toString();

    Map<Long, StreamReply> replies =
        exchange(
            cluster().follower().api(),
            List.of(new StreamRequest.Put(7, CLIENT, 0, key("k"), key("v"))));

    assertThat(reply(replies, 7).status()).isEqualTo(Status.NOT_LEADER);
    assertThat(new String(reply(replies, 7).payload(), UTF_8)).isEqualTo(leader);
  }

  @Test
  void aFollowerNamesTheLeaderByItsAdvertisedUrl() throws Exception {
    cluster().addresses().advertiseClient(Optional.of("https://leader.invalid"));
    try {
      Map<Long, StreamReply> replies =
          exchange(
              cluster().follower().api(),
              List.of(new StreamRequest.Put(7, CLIENT, 0, key("k"), key("v"))));

      assertThat(new String(reply(replies, 7).payload(), UTF_8))
          .isEqualTo("https://leader.invalid");
    } finally {
      cluster().addresses().advertiseClient(Optional.empty());
    }
  }

  @Test
  void aFollowerForwardsOnAStreamThatAsksForIt() throws Exception {
    URI follower = cluster().follower().api();
    Duration patience = TestCluster.PATIENCE;
    try (StreamClient client =
        StreamClient.connectForwarding(TestNode.HTTP, follower, Optional.empty(), patience)) {
      // The follower refuses until it has connected to the leader.
      await()
          .atMost(patience)
          .until(
              () ->
                  client.ask(
                      id -> new StreamRequest.Put(id, CLIENT, 0, key("via"), key("a")), patience),
              reply -> reply.status() == Status.OK);
      exchange(leader(), List.of(new StreamRequest.Put(1, CLIENT, 0, key("via"), key("b"))));

      StreamReply read =
          await()
              .atMost(patience)
              .until(
                  () ->
                      client.ask(
                          id -> new StreamRequest.Get(id, Consistency.LINEARIZABLE, key("via")),
                          patience),
                  reply -> reply.status() == Status.OK);
      assertThat(read.payload()).isEqualTo(key("b"));
    }
  }

  /** The client takes nothing until they all wait. */
  @Test
  void manyLongRepliesAreCutIntoFrames() throws Exception {
    var value = new byte[1 << 20];
    exchange(leader(), List.of(new StreamRequest.Put(1, CLIENT, 0, key("long"), value)));
    var gets = new ArrayList<StreamRequest>();
    for (int i = 0; i < 40; i++) {
      gets.add(new StreamRequest.Get(i, Consistency.LOCAL, key("long")));
    }
    var inbox = StreamInbox.thatWaits();
    WebSocket socket = inbox.connect(leader());
    inbox.send(socket, gets);
    exchange(leader(), gets); // Takes longer than to look up as many.
    socket.request(1);

    for (StreamRequest get : gets) {
      assertThat(inbox.reply(get.id()).payload()).hasSameSizeAs(value);
    }
    assertThat(inbox.longestFrameBytes())
        .isBetween(StreamCodec.FRAME_TARGET_BYTES, StreamCodec.MAX_FRAME_BYTES);
    socket.abort();
  }

  private URI leader() {
    return cluster().leader().api();
  }

  private static byte[] key(String text) {
    return text.getBytes(UTF_8);
  }

  private static StreamReply reply(Map<Long, StreamReply> replies, long id) {
    return Optional.ofNullable(replies.get(id)).orElseThrow();
  }

  private static Map<Long, StreamReply> exchange(URI node, List<StreamRequest> requests)
      throws Exception {
    var inbox = new StreamInbox();
    WebSocket socket = inbox.connect(node);
    inbox.send(socket, requests);
    var replies = new HashMap<Long, StreamReply>();
    requests.forEach(request -> replies.put(request.id(), inbox.reply(request.id())));
    socket.abort();
    return replies;
  }
}
