package sys.storage.raft.server.cluster.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** {@code -Drestart.rounds=10} restarts each member ten times. */
@Tag("long")
class RollingRestartTest {

  private static final int ROUNDS = Integer.getInteger("restart.rounds", 1);

  @Test
  void noRequestFailsWhileAllMembersRestartInTurn(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root, TestNode.patientOptions())) {
      cluster.addresses().keepPorts();
      cluster.growWithEtcd(3);
      var clients = new StrictClients(cluster);
      try (clients) {
        clients.awaitProgress();
        for (int restart = 0; restart < 3 * ROUNDS; restart++) {
          restart(cluster, "n" + restart % 3);
          clients.awaitProgress();
          assertThat(clients.failures()).as("failures of restart %d", restart).isEmpty();
        }
      }

      assertThat(clients.failures()).isEmpty();
      for (String writer : List.of("grpc", "http", "gateway", "stream", "java")) {
        assertThat(cluster.etcd(cluster.leader()).get(writer).getFirst().getVersion())
            .as("executed writes of %s", writer)
            .isEqualTo(clients.successes(writer));
      }
    }
  }

  private static void restart(TestCluster cluster, String name) throws IOException {
    // The log would grow with each round, and EventLoopWaitCheck makes its replay very slow.
    cluster.node(name).process().store().local().takeSnapshot(100).join();
    cluster.node(name).process().depart();
    cluster.stop(name);
    URI ready = cluster.start(name).api().resolve("/health/ready");
    await().atMost(PATIENCE).until(() -> Http.get(ready).statusCode() == 200);
  }
}
