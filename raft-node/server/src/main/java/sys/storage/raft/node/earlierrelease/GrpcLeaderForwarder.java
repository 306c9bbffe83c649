package sys.storage.raft.node.earlierrelease;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.node.etcd.CallRelay;
import sys.storage.raft.node.etcd.EtcdErrors;
import sys.storage.raft.node.etcd.ResponseHeaders;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.PeerAddresses;

/** Forwards a call to the leader's etcd port, and relays the response. */
public final class GrpcLeaderForwarder implements CallRelay {
  /**
   * Calls that are safe to repeat, and are therefore retried at the next leader if a leader dies
   * before it answers. The retry matters to Patroni, which demotes its PostgreSQL primary after a
   * single failed lease renewal.
   */
  private static final Set<String> IDEMPOTENT =
      Stream.of(
              LeaseGrpc.getLeaseKeepAliveMethod(),
              LeaseGrpc.getLeaseTimeToLiveMethod(),
              LeaseGrpc.getLeaseLeasesMethod(),
              ClusterGrpc.getMemberListMethod())
          .map(MethodDescriptor::getFullMethodName)
          .collect(Collectors.toUnmodifiableSet());

  private final Store store;
  private final PeerAddresses addresses;
  private final LeaderChannel channel;

  /**
   * @param tls empty if the node does not use TLS
   */
  public GrpcLeaderForwarder(Store store, PeerAddresses addresses, Optional<NodeTls> tls) {
    this.store = store;
    this.addresses = addresses;
    this.channel = new LeaderChannel(tls, store::timeOutForwarded);
  }

  @Override
  public <Q, A> CompletableFuture<A> forward(
      MethodDescriptor<Q, A> method, Q request, MemberId leader, Metadata headers) {
    return channel
        .call(method, request, addresses.etcd(leader), headers)
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translate(method, failure)))
        .thenCompose(answer -> executedHere(leader, answer));
  }

  private static Throwable translate(MethodDescriptor<?, ?> method, Throwable failure) {
    if (LeaderChannel.isTooLarge(failure)) {
      return new EtcdFailure(EtcdFailure.Reason.RESPONSE_TOO_LARGE);
    }
    boolean repeatable = method.isSafe() || IDEMPOTENT.contains(method.getFullMethodName());
    return repeatable && EtcdErrors.isUnavailable(failure) ? EtcdErrors.noLeader() : failure;
  }

  /**
   * Delays the response until this member has executed the request too, as in etcd, so the next
   * read or watch here sees the write.
   */
  private <A> CompletableFuture<A> executedHere(MemberId leader, A answer) {
    MemberView member = store.node().view().orElseThrow();
    if (!ResponseHeaders.isOfCluster(member, answer)) {
      throw Status.UNAVAILABLE
          .withDescription(
              "etcdserver: another store answers at %s: free that port for the leader %s"
                  .formatted(addresses.etcd(leader), leader.name()))
          .asRuntimeException();
    }
    return store
        .executedHere(ResponseHeaders.executedIndex(answer), Store.WhenBehind.FAIL)
        .thenApply(_ -> ResponseHeaders.ofThis(member, answer));
  }

  @Override
  public void close() {
    channel.close();
  }
}
