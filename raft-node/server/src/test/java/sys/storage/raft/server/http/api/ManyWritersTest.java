package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;

/** More clients at a time than the first feature level remembers. */
class ManyWritersTest {

  private static final int WRITERS = 5_000;

  @Test
  void eachWriteOfThousandsIsExecutedOnceWhenAllRepeatIt(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 1)) {
      TestNode node = cluster.leader();
      await()
          .atMost(PATIENCE)
          .until(() -> ok(node.admin().status(false)).featureLevel().orElseThrow().present() >= 2);

      List<Long> revisions = writeAll(node); // Taken for lost.

      assertThat(writeAll(node)).isEqualTo(revisions);
      assertThat(revisions).doesNotHaveDuplicates();
      assertThat(ok(node.admin().status(false)).revision()).isEqualTo(WRITERS);
      assertThat(ok(node.admin().status(false)).stateBytes().orElseThrow()).isPositive();
    }
  }

  /** The revisions that the writers are told, each on behalf of a client of its own. */
  private static List<Long> writeAll(TestNode node)
      throws IOException, InterruptedException, ExecutionException {
    try (var stream = StreamClient.connect(TestNode.HTTP, node.api(), PATIENCE);
        var writers = Executors.newVirtualThreadPerTaskExecutor()) {
      var replies = new ArrayList<Future<StreamReply>>();
      for (int writer = 0; writer < WRITERS; writer++) {
        var client = new UUID(1, writer);
        replies.add(writers.submit(() -> stream.ask(id -> write(id, client), PATIENCE)));
      }
      var revisions = new ArrayList<Long>();
      for (Future<StreamReply> reply : replies) {
        assertThat(reply.get().status()).isEqualTo(StreamReply.Status.OK);
        revisions.add(reply.get().revision());
      }
      return revisions;
    }
  }

  private static StreamRequest write(long id, UUID client) {
    return new StreamRequest.Put(id, client, 1, "counter".getBytes(UTF_8), new byte[] {1});
  }
}
