package sys.storage.raft.server.cluster.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaderRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.process.Departures;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/** What becomes of the calls that are open when a member departs. */
@Tag("long")
class StoppingMemberTest {

  @Test
  void endlessCallsEndWhileAWriteInProgressFinishes(@TempDir Path root) throws Exception {
    try (var cluster = TestCluster.withEtcd(root, 3)) {
      TestNode leaving = cluster.leader();
      EtcdClient other = cluster.etcd(cluster.follower());
      Departures.announce(leaving.process());
      // A Service still routes new connections to the member.
      ManagedChannel channel = cluster.etcd(leaving).channel();
      var holder = LockRequest.newBuilder().setName(bytes("l")).setLease(other.grant(600)).build();
      var waiter = holder.toBuilder().setLease(other.grant(600)).build();
      String entry = "l/" + Long.toHexString(waiter.getLease());
      assertThat(LockGrpc.newBlockingStub(channel).lock(holder).hasHeader()).isTrue();
      var write = new Call<>(channel, KVGrpc.getPutMethod());
      var watch = new Call<>(channel, WatchGrpc.getWatchMethod());
      var renewals = new Call<>(channel, LeaseGrpc.getLeaseKeepAliveMethod());
      var observer = new Call<>(channel, ElectionGrpc.getObserveMethod());
      observer.send(LeaderRequest.newBuilder().setName(bytes("e")).build());
      var lock = new Call<>(channel, LockGrpc.getLockMethod());
      lock.send(waiter);
      await().atMost(PATIENCE).until(() -> !other.get(entry).isEmpty());

      CompletableFuture<Void> departure = CompletableFuture.runAsync(leaving.process()::depart);

      assertThat(lock.end()).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(other.get(entry)).as("the entry that a retry would find").isEmpty();
      assertThat(List.of(watch.end(), renewals.end(), observer.end()))
          .containsOnly(Status.Code.UNAVAILABLE);
      assertThat(leaving.listensForEtcd()).isFalse();
      write.send(PutRequest.newBuilder().setKey(bytes("late")).build());
      assertThat(write.end()).isEqualTo(Status.Code.OK);
      departure.join();
    }
  }

  private static final class Call<Q, A> extends ClientCall.Listener<A> {
    private final ClientCall<Q, A> call;
    private final CompletableFuture<Status> status = new CompletableFuture<>();

    private Call(ManagedChannel channel, MethodDescriptor<Q, A> method) {
      call = channel.newCall(method, CallOptions.DEFAULT);
      call.start(this, new Metadata());
      call.request(Integer.MAX_VALUE);
    }

    private void send(Q last) {
      call.sendMessage(last);
      call.halfClose();
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
    }

    private Status.Code end() {
      await().atMost(PATIENCE).until(status::isDone);
      return status.join().getCode();
    }
  }
}
