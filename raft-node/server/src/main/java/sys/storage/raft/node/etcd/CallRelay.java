package sys.storage.raft.node.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.core.configuration.MemberId;

/** Relays a call unchanged to a leader of an earlier release. Thread-safe and non-blocking. */
public interface CallRelay extends AutoCloseable {
  /**
   * Returns the leader's response as this member's own.
   *
   * @param headers the headers to send with the call
   * @return fails with an error of {@link EtcdErrors#isNotExecuted} if the call may be repeated
   */
  <Q, A> CompletableFuture<A> forward(
      MethodDescriptor<Q, A> method, Q request, MemberId leader, Metadata headers);

  @Override
  void close();
}
