package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

class ForwardingRenewalTest {

  @Test
  void aFollowerMovesToItsNewCertificateWithoutFailingAWrite(@TempDir Path root) throws Exception {
    try (var tls = new TlsFixture(root)) {
      tls.give("n0", "required");
      tls.give("n1", "required");
      tls.cluster.grow(2);
      TestNode follower = tls.cluster.follower();
      MemberId leader = tls.cluster.leader().id();
      Supplier<Optional<?>> link =
          () -> follower.process().transport().leader().to(TestCluster.ID, leader, 0);
      URI key = follower.api().resolve("/kv/k");
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> tls.put(key, "v").statusCode() < 300 && link.get().isPresent());
      var former = (ForwardingConnection) link.get().orElseThrow();

      tls.give(follower.id().name(), "required");

      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> {
            assertThat(tls.put(key, "v").statusCode()).isLessThan(300);
            return !former.isOpen();
          });
    }
  }
}
