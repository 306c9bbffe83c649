package sys.storage.raft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.node.TestNode;
import sys.storage.raft.node.testing.EtcdClient;
import sys.storage.raft.node.testing.Inbox;
import sys.storage.raft.node.testing.ProxiedCluster;
import sys.storage.raft.node.testing.TestCluster;

/** A follower forwards lease calls to the etcd port of a leader that runs an earlier release. */
class EarlierLeaderTest {

  private ProxiedCluster proxied;
  private TestCluster cluster;
  private TestNode follower;
  private EtcdClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    proxied = new ProxiedCluster(directory, 9);
    cluster = proxied.members;
    follower = proxied.follower;
    client = cluster.etcd(follower);
  }

  @AfterEach
  void stop() throws IOException {
    proxied.close();
  }

  /** Takes the place of the leader's port, where the follower asks for leases. */
  private Server leader(Consumer<StreamObserver<LeaseGrantResponse>> answer) throws IOException {
    return leaderServing(
        new LeaseGrpc.LeaseImplBase() {
          @Override
          public void leaseGrant(
              LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> out) {
            answer.accept(out);
          }
        });
  }

  private Server leaderServing(LeaseGrpc.LeaseImplBase leases) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(leases)
            .build()
            .start();
    cluster.addresses().pretendEtcd(cluster.leader().id().name(), server.getPort());
    return server;
  }

  private long grantLease() {
    return LeaseGrpc.newBlockingStub(client.channel())
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
        .getID();
  }

  /**
   * Clients of etcd repeat a request that ends by a deadline which is not their own, or is
   * cancelled: it would be made twice.
   */
  @Test
  void clientsAreNotLedToRepeatAWriteThatMayHaveBeenMade() throws Exception {
    for (Status met :
        List.of(
            Status.DEADLINE_EXCEEDED.withDescription("CallOptions deadline exceeded after 6.9s"),
            Status.CANCELLED.withDescription("RST_STREAM closed stream"),
            Status.UNAVAILABLE.withDescription("Network closed for unknown reason"))) {
      Server silent = leader(out -> out.onError(met.asRuntimeException()));
      try {
        assertThatThrownBy(this::grantLease)
            .as("%s", met)
            .isInstanceOf(StatusRuntimeException.class)
            .hasMessage("UNAVAILABLE: etcdserver: request timed out");
      } finally {
        silent.shutdownNow();
      }
    }
  }

  @Test
  void aNodeThatEndsAnswersTheCallsInHand() throws Exception {
    var asked = new CountDownLatch(1);
    Server silent = leader(_ -> asked.countDown());
    try {
      CompletableFuture<Long> waiting =
          CompletableFuture.supplyAsync(this::grantLease, Thread::startVirtualThread);
      asked.await();
      cluster.stop(follower.id().name());
      assertThatThrownBy(() -> waiting.get())
          .rootCause()
          .hasMessage("UNAVAILABLE: etcdserver: server stopped");
    } finally {
      silent.shutdownNow();
    }
  }

  @Test
  void aRenewalIsRepeatedWhenTheConnectionToTheLeaderBreaks() throws Exception {
    long lease = grantLease();
    TestNode leader = cluster.leader();
    Server dying =
        leaderServing(
            new LeaseGrpc.LeaseImplBase() {
              @Override
              public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                  StreamObserver<LeaseKeepAliveResponse> out) {
                cluster
                    .addresses()
                    .pretendEtcd(leader.id().name(), leader.process().etcdPort().orElseThrow());
                out.onError(
                    Status.UNAVAILABLE.withDescription("Network closed").asRuntimeException());
                return new Inbox<>();
              }
            });
    try {
      var answers = new Inbox<LeaseKeepAliveResponse>();
      LeaseGrpc.newStub(client.channel())
          .leaseKeepAlive(answers)
          .onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());

      assertThat(answers.next().getTTL()).isEqualTo(60);
    } finally {
      dying.shutdownNow();
    }
  }
}
