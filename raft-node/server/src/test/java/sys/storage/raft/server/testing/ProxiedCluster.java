package sys.storage.raft.server.testing;

import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.server.TestNode;

/** A cluster with the etcd API whose members reach each other through a {@link PeerProxy}. */
public final class ProxiedCluster implements AutoCloseable {

  public final TestCluster members;
  public final PeerProxy proxy;

  /** The member that leads at the start. */
  public final TestNode leader;

  public final TestNode follower;

  /** Starts two voters that keep their leader on a busy machine. */
  public ProxiedCluster(Path directory) throws IOException {
    this(directory, 2, TestNode.patientOptions());
  }

  public ProxiedCluster(Path directory, int voters, MemberOptions options) throws IOException {
    proxy = new PeerProxy();
    members = new TestCluster(directory, options).injectingFaults();
    members.addresses().serveEtcd();
    members.addresses().connectThrough(proxy);
    follower = members.start("n1");
    leader = members.start("n0");
    ok(leader.admin().bootstrap(new AdminRequest.Bootstrap(members.id(), 1, members.member("n0"))));
    members.addLearner("n1");
    for (int i = 2; i < voters; i++) {
      addLearner("n" + i);
    }
    members.reconfigure(members.nodes().stream().map(it -> Member.of(it.id())).toList(), List.of());
    members.nodes().forEach(this::awaitServing);
  }

  private TestNode addLearner(String name) throws IOException {
    TestNode learner = members.start(name);
    members.addLearner(name);
    members.catchUp();
    awaitServing(learner);
    return learner;
  }

  /** Avoids the admin API, which may begin to require a login while the member catches up. */
  private void awaitServing(TestNode member) {
    await("the feature level and the etcd port")
        .atMost(PATIENCE)
        .until(() ->
            member
                    .process()
                    .node()
                    .view()
                    .filter(it -> it.featureLevel() == FeatureLevel.HIGHEST)
                    .isPresent()
                && member.listensForEtcd());
  }

  public TestNode addReadReplica() throws IOException {
    String name = "n-read-" + members.nodes().size();
    members.addresses().markReadReplica(name);
    TestNode replica = addLearner(name);
    await("a ready replica")
        .atMost(PATIENCE)
        .until(() -> Http.get(replica.api().resolve("/health/ready")).statusCode() == 200);
    return replica;
  }

  /** Returns a new member that has copied the current state and has then been removed. */
  public TestNode addRemovedMember() throws IOException {
    TestNode member = addLearner("n" + members.nodes().size());
    long index = members.status().configuration().index();
    ok(
        members
            .leader()
            .admin()
            .removeLearner(
                new AdminRequest.RemoveLearner(members.id(), 1, index, Member.of(member.id()))));
    await("the removal")
        .atMost(PATIENCE)
        .until(() -> member.process().node().view().orElseThrow().status().role() == Role.RETIRED);
    return member;
  }

  /**
   * Cuts the follower's link until the proxy is healed. Returns once the follower has noticed the
   * loss, because a write on a dying link has an unknown outcome.
   *
   * @param authorization a header that allows reads
   */
  public void cutLink(String authorization) throws IOException {
    proxy.cutLinks();
    HttpRequest read =
        HttpRequest.newBuilder(follower.api().resolve("/kv/probe"))
            .header("Authorization", authorization)
            .build();
    var probe = new AtomicReference<Future<?>>(CompletableFuture.allOf());
    await("an attempt to reconnect")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          if (Objects.requireNonNull(probe.get()).isDone()) {
            probe.set(TestNode.HTTP.sendAsync(read, HttpResponse.BodyHandlers.discarding()));
          }
          return proxy.seesLinkOf(follower);
        });
  }

  @Override
  public void close() throws IOException {
    proxy.close();
    members.close();
  }
}
