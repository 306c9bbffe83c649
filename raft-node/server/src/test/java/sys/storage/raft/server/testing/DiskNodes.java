package sys.storage.raft.server.testing;

import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.server.TestNode;

/** Nodes on disks in memory, and what would have ended their processes. */
public final class DiskNodes implements AutoCloseable {

  private final List<TestNode> nodes = new ArrayList<>();
  private final TestNode.Addresses addresses = new TestNode.Addresses();
  public final CountDownLatch stopped = new CountDownLatch(1);
  public final CompletableFuture<Throwable> failed = new CompletableFuture<>();
  public final CompletableFuture<Throwable> impossible = new CompletableFuture<>();

  @Override
  public void close() throws IOException {
    for (TestNode node : nodes) {
      node.close();
    }
  }

  /** Lets nodes that start from now on serve the etcd API. */
  public DiskNodes withEtcd() {
    addresses.serveEtcd();
    return this;
  }

  public TestNode start(Disk disk) throws IOException {
    return start(disk, TestNode.options().snapshotInterval());
  }

  public TestNode start(Disk disk, Duration snapshotInterval) throws IOException {
    MemberOptions usual = TestNode.options();
    var options =
        new MemberOptions(
            usual.core(),
            usual.storage(),
            usual.state(),
            snapshotInterval,
            usual.snapshotLogBytes(),
            usual.stateBytes(),
            usual.queuedRequests(),
            usual.queuedMessages(),
            usual.stateComparisonInterval());
    return start(disk, "n0", options);
  }

  /** Starts a second member, which the first does not know yet. */
  public TestNode startLearner(Disk disk) throws IOException {
    return start(disk, "n1", TestNode.options());
  }

  public TestNode start(Disk disk, String name, MemberOptions options) throws IOException {
    TestNode node =
        TestNode.start(
            DataDirectory.open(disk, Path.of("/data"), name), options, addresses, new Stop());
    nodes.add(node);
    return node;
  }

  public TestNode born(Disk disk) throws IOException {
    return born(start(disk));
  }

  public TestNode born(TestNode node) {
    ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, Member.of(node.id()))));
    return node;
  }

  /** Where the process would end: from here on the test looks only at the disk. */
  private final class Stop implements FatalErrorHandler {
    @Override
    public void storageFailed(Throwable cause) {
      failed.complete(cause);
      stopped.countDown();
    }

    @Override
    public void restartAs(String role) {
      throw new AssertionError("nobody asked for a new cluster");
    }

    /** After the above, which returns here. */
    @Override
    public void threadDied(Thread thread, Throwable cause) {}

    @Override
    public void invariantViolated(Throwable cause) {
      impossible.complete(cause);
    }
  }

  public static HttpResponse<String> put(TestNode node, String key) throws Exception {
    return Http.put(key(node, key), "v-" + key);
  }

  public static HttpResponse<String> delete(TestNode node, String key) throws Exception {
    return Http.send(key(node, key), "DELETE", "");
  }

  public static URI key(TestNode node, String key) {
    return node.api().resolve("/kv/" + key);
  }
}
