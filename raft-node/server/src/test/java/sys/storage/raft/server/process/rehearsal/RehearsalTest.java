package sys.storage.raft.server.process.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.scratch.ScratchStore;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.etcd.PrivateEtcdServer;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

class RehearsalTest {

  @Test
  void everyWriteOfTheRehearsalReachesItsWatch() throws Exception {
    assertThat(Rehearsal.run()).isEqualTo(Rehearsal.ROUNDS);
  }

  /** The first bytes race with the setup of a connection, so one connection would prove little. */
  @Test
  void thePrivateServerAnswersTheFirstRequestOfEveryConnection() throws Exception {
    var read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    try (var scratch = new ScratchStore()) {
      scratch.start();
      for (int connection = 0; connection < 300; connection++) {
        try (var server = new PrivateEtcdServer(scratch.state(), scratch.store());
            var client = new SerialGrpcClient(server.connect(), Duration.ofMinutes(1))) {
          assertThat(client.call(KVGrpc.getRangeMethod(), read).hasHeader()).isTrue();
        }
      }
    }
  }

  @Test
  void aRehearsalDelaysAFollowersReadinessButNeitherItsMajorityNorTheLeader(@TempDir Path root)
      throws Exception {
    try (var cluster = TestCluster.of(root, 2, TestNode.patientOptions())) {
      URI leader = cluster.leader().api();
      URI follower = cluster.follower().api();
      awaitReady(follower);
      cluster.addresses().rehearse(true);

      assertThat(Http.get(follower.resolve("/health/ready")).body()).contains("warming up");
      assertThat(Http.put(leader.resolve("/kv/k"), "v").statusCode()).isEqualTo(200);
      awaitReady(leader);

      cluster.addresses().rehearse(false);
      awaitReady(follower);
    }
  }

  private static void awaitReady(URI member) {
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> Http.get(member.resolve("/health/ready")).statusCode() == 200);
  }

  @Test
  void aPutEntersNoClassTwiceOnItsWayToTheStore() throws Exception {
    var way = new CompletableFuture<List<String>>();
    try (var scratch = new ScratchStore()) {
      scratch.start();
      InvocationHandler spy =
          (_, method, arguments) -> {
            List<String> callers = callers();
            if (callers.contains("Submission")) {
              way.complete(
                  callers.subList(callers.indexOf("KvService"), callers.indexOf("Submission")));
            }
            return method.invoke(scratch.state(), arguments);
          };
      var state =
          (ReadableState)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), new Class<?>[] {ReadableState.class}, spy);
      try (var server = new PrivateEtcdServer(state, scratch.store());
          var client = new SerialGrpcClient(server.connect(), Duration.ofMinutes(1))) {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
        var _ = client.call(KVGrpc.getPutMethod(), put.build());
      }
    }
    assertThat(way.resultNow())
        .containsExactly("KvService", "CallMemory", "CommandSubmitter", "EtcdRequestRouter");
  }

  /** Returns this project's classes on the stack, the outermost first, once for each entry. */
  private static List<String> callers() {
    var names = new ArrayList<String>();
    for (StackTraceElement frame : Thread.currentThread().getStackTrace()) {
      String name = frame.getClassName().replaceAll(".*\\.|\\$.*", "");
      if (frame.getClassName().startsWith("sys.")
          && (names.isEmpty() || !names.getFirst().equals(name))) {
        names.addFirst(name);
      }
    }
    return names;
  }
}
