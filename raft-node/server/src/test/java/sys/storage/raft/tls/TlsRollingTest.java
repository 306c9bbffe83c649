package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TlsFixture;

/** A cluster moves to TLS and back, member by member, while a client writes. */
@Tag("long")
class TlsRollingTest {

  private static final List<String> NAMES = List.of("n0", "n1", "n2");

  private final TlsFixture tls;

  TlsRollingTest(@TempDir Path root) throws IOException {
    this.tls = new TlsFixture(root);
  }

  @Test
  void nothingIsLostOnTheWayToTlsAndBack() throws Exception {
    try (tls) {
      tls.cluster.grow(3);
      try (var writer = new Writer()) {
        writer.awaitWrites();
        for (String name : NAMES) {
          tls.give(name, "both");
          startAgain(name, writer);
        }
        for (String mode : List.of("required", "both")) {
          for (String name : NAMES) {
            TestAuthority.replace(tls.directory(name).resolve(TlsFiles.MODE), mode);
            awaitMode(name, Optional.of(mode));
            writer.awaitWrites();
          }
        }
        for (String name : NAMES) {
          tls.cluster.addresses().speakPlainText(name);
          startAgain(name, writer);
          awaitMode(name, Optional.empty());
        }
        writer.assertNothingLost();
      }
    }
  }

  @Test
  void membersWithTlsAndWithoutPassWritesOnToEachOther() throws Exception {
    try (tls) {
      tls.give("n0", "both");
      tls.cluster.growWithEtcd(3);
      assertThat(tls.cluster.leader().id().name()).isEqualTo("n0");
      writeAtEachNode();
      tls.cluster.stop("n0");
      String withoutTls = tls.cluster.leader().id().name();
      tls.cluster.start("n0");
      awaitAllConnected();
      assertThat(tls.cluster.leader().id().name()).isEqualTo(withoutTls);
      writeAtEachNode();
    }
  }

  private void writeAtEachNode() throws Exception {
    ByteString key = ByteString.copyFromUtf8("etcd");
    for (TestNode node : tls.cluster.nodes()) {
      var answer = tls.put(node.api().resolve("/kv/a"), "v");
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      try (var etcd = new EtcdClient(node.etcd())) {
        etcd.keys
            .withDeadlineAfter(PATIENCE)
            .put(PutRequest.newBuilder().setKey(key).setValue(key).build());
      }
    }
  }

  private void startAgain(String name, Writer writer) throws IOException {
    tls.cluster.stop(name);
    tls.cluster.start(name);
    writer.findNodes();
    awaitAllConnected();
    writer.awaitWrites();
  }

  /** The next member stops only when this one takes part again. */
  private void awaitAllConnected() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            ok(tls.cluster.leader().admin().status(false)).peers().stream()
                    .filter(NodeStatus.Peer::caughtUp)
                    .count()
                == 2);
  }

  private void awaitMode(String name, Optional<String> mode) {
    await()
        .atMost(PATIENCE)
        .until(
            () -> ok(tls.cluster.node(name).admin().status(false)).tls().map(NodeStatus.Tls::mode),
            mode::equals);
  }

  /** Writes one key after the other, by addresses that change meanwhile. */
  private final class Writer implements AutoCloseable {

    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger written = new AtomicInteger();
    private final Thread thread = Thread.ofPlatform().name("writer").unstarted(this::run);
    private volatile KvClientOptions nodes = tls.cluster.clientOptions();
    private volatile boolean ended;

    private Writer() {
      thread.start();
    }

    private void findNodes() {
      nodes = tls.cluster.clientOptions();
    }

    private void run() {
      while (!ended) {
        KvClientOptions used = nodes;
        try (var client = new KvClient(used, tls.trust)) {
          while (!ended && used.equals(nodes)) {
            String key = "key-" + written.get();
            if (client.put(key, key.getBytes(UTF_8)) instanceof Outcome.Done<KvReply.Written> _) {
              written.incrementAndGet();
            } else if (used.equals(nodes)) {
              failures.add(key);
            }
          }
        }
      }
    }

    private void awaitWrites() {
      int before = written.get();
      await().atMost(PATIENCE).until(() -> written.get() > before + 10);
    }

    private void assertNothingLost() {
      close();
      assertThat(failures).isEmpty();
      try (var client = tls.cluster.client()) {
        for (int i = 0; i < written.get(); i++) {
          String key = "key-" + i;
          assertThat(client.get(key, Consistency.LINEARIZABLE))
              .isInstanceOfSatisfying(
                  Outcome.Done.class,
                  found -> assertThat((Optional<?>) found.value()).as(key).isPresent());
        }
      }
    }

    @Override
    public void close() {
      ended = true;
      await().atMost(PATIENCE).until(() -> !thread.isAlive());
    }
  }
}
