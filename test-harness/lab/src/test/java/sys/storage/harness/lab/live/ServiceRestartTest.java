package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;

/** Clients that know only the client Service. This machine must reach the Service's address. */
@Tag("real")
@Live
class ServiceRestartTest {

  private static final String NAME = "restart";
  private static final long PAUSE_MILLIS = 5;

  @Test
  void noWriteFailsDuringARollingUpdate(Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create(NAME, 3, Definition.NO_TLS);
    String service =
        laboratory
            .kubernetes()
            .services()
            .inNamespace("default")
            .withName(NAME + "-client")
            .get()
            .getSpec()
            .getClusterIP();
    URI api = URI.create("http://%s:%d".formatted(service, NodeReach.API_PORT));
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(service, NodeReach.ETCD_PORT).usePlaintext().build();
    try (var client = new KvClient(KvClientOptions.of(List.of(api)))) {
      test.awaitThat(
          "the Service routes", () -> client.put("first", new byte[1]) instanceof Outcome.Done<?>);
      var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("etcd")).build();
      var etcd = new Writer(() -> assertThat(keys(channel).put(put).hasHeader()).isTrue());
      var java =
          new Writer(
              () -> assertThat(client.put("java", new byte[1])).isInstanceOf(Outcome.Done.class));
      try (etcd;
          java) {
        test.awaitThat("both write", () -> etcd.writes.get() > 0 && java.writes.get() > 0);
        List<String> before = podIds(test);
        test.cluster().patch("{\"spec\":{\"podAnnotations\":{\"restarted\":\"yes\"}}}");
        test.awaitThat(
            "all members have restarted",
            Duration.ofMinutes(5),
            () -> Collections.disjoint(before, podIds(test)) && test.atRest(3));
      }

      assertThat(etcd.failures).as("failures of the etcd client").isEmpty();
      assertThat(java.failures).as("failures of the Java client").isEmpty();
      assertThat(version(channel, "etcd")).isEqualTo(etcd.writes.get());
      assertThat(version(channel, "java")).isEqualTo(java.writes.get());
    } finally {
      channel.shutdownNow();
    }
  }

  private static List<String> podIds(TestCluster test) {
    return test.cluster().pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }

  /** The stub waits for a connection and repeats no write, as etcd's Go client does. */
  private static KVGrpc.KVBlockingStub keys(ManagedChannel channel) {
    return KVGrpc.newBlockingStub(channel)
        .withWaitForReady()
        .withDeadlineAfter(Duration.ofSeconds(10));
  }

  private static long version(ManagedChannel channel, String key) {
    var read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return keys(channel).range(read).getKvs(0).getVersion();
  }

  private static final class Writer implements AutoCloseable {
    private final AtomicLong writes = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> running;
    private volatile boolean ended;

    private Writer(Runnable write) {
      running = CompletableFuture.runAsync(() -> repeat(write), Thread::startVirtualThread);
    }

    private void repeat(Runnable write) {
      while (!ended) {
        try {
          write.run();
          writes.incrementAndGet();
        } catch (RuntimeException | AssertionError e) {
          failures.add(Instant.now() + " " + e);
        }
        Await.pause(PAUSE_MILLIS);
      }
    }

    @Override
    public void close() {
      ended = true;
      running.join();
    }
  }
}
