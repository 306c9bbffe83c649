package sys.storage.raft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.node.testing.EtcdClient.bytes;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.etcd.api.HashKVRequest;
import sys.storage.raft.etcd.api.HashKVResponse;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.TestNode;
import sys.storage.raft.node.testing.EtcdClient;
import sys.storage.raft.node.testing.Http;
import sys.storage.raft.node.testing.Inbox;
import sys.storage.raft.node.testing.TestCluster;

/** What clients see who write through a member that does not lead. */
class EtcdFollowerTest {

  private static final int WRITES = 40;

  private TestCluster cluster;
  private TestNode follower;
  private EtcdClient client;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.withEtcd(directory, 3);
    follower = cluster.follower();
    client = cluster.etcd(follower);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  /** Etcd's service discovery reads so, and whoever watches "from now on" after a write. */
  @Test
  void theMemberThatTookAWriteHasItWhenItAnswers() throws Exception {
    var status =
        MaintenanceGrpc.newBlockingStub(client.channel())
            .status(StatusRequest.getDefaultInstance());
    RangeRequest here =
        RangeRequest.newBuilder().setKey(bytes("own")).setSerializable(true).build();
    for (int i = 0; i < WRITES; i++) {
      PutResponse put =
          client.keys.put(
              PutRequest.newBuilder().setKey(bytes("own")).setValue(bytes("" + i)).build());
      assertThat(client.keys.range(here).getKvs(0).getValue()).isEqualTo(bytes("" + i));
      assertThat(put.getHeader().getMemberId()).isEqualTo(status.getHeader().getMemberId());
      assertThat(put.getHeader().getExecutedIndex()).as("for members alone").isZero();
    }
    long revision = client.put("own", "last");
    assertThat(
            MaintenanceGrpc.newBlockingStub(client.channel())
                .hashKV(HashKVRequest.getDefaultInstance())
                .getHashRevision())
        .isEqualTo(revision);

    var inbox = new Inbox<WatchResponse>();
    WatchGrpc.newStub(client.channel())
        .watch(inbox)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("own")))
                .build());
    assertThat(inbox.next().getHeader().getRevision()).isEqualTo(revision);
    client.put("own", "news");
    assertThat(inbox.next().getEvents(0).getKv().getValue()).isEqualTo(bytes("news"));
  }

  /** Tools compare the hashes of members by revision, and report a difference as corruption. */
  @Test
  void aHashBelongsToTheRevisionThatIsReportedWithIt() {
    var maintenance = MaintenanceGrpc.newBlockingStub(client.channel());
    var revisionsByHash = new HashMap<Integer, Long>();
    var writer =
        CompletableFuture.runAsync(
            () -> IntStream.range(0, 5 * WRITES).forEach(i -> client.put("own", "" + i)));
    do {
      HashKVResponse response = maintenance.hashKV(HashKVRequest.getDefaultInstance());
      long revision = response.getHashRevision();
      assertThat(revisionsByHash.computeIfAbsent(response.getHash(), _ -> revision))
          .isEqualTo(revision);
    } while (!writer.isDone());
    writer.join();
  }

  @Test
  void theSameHoldsForHttp() throws Exception {
    for (int i = 0; i < WRITES; i++) {
      Http.put(follower.api().resolve("/kv/own"), "put-" + i);
      assertThat(Http.get(follower.api().resolve("/kv/own?consistency=local")).body())
          .contains("put-" + i);
      String batch =
          "{\"operations\":[{\"action\":\"put\",\"key\":\"own\",\"value\":\"batch-%d\"}]}"
              .formatted(i);
      Http.postJson(follower.api().resolve("/kv"), batch);
      assertThat(Http.get(follower.api().resolve("/kv/own?consistency=local")).body())
          .contains("batch-" + i);
    }
  }

  @Test
  void writesNeedThePeerPortOfTheLeaderAlone() {
    cluster.addresses().pretendEtcd(cluster.leader().id().name(), FreePorts.next());
    for (int i = 0; i < WRITES; i++) {
      client.put("by-peers", "" + i);
    }
    assertThat(cluster.etcd(cluster.leader()).get("by-peers").getFirst().getValue())
        .isEqualTo(bytes("" + (WRITES - 1)));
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
