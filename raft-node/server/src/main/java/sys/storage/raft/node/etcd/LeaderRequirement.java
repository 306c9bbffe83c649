package sys.storage.raft.node.etcd;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.node.rpc.ApiCall;

/**
 * Fails the calls that have the header {@code hasleader} while this member knows no leader. A
 * client sets the header to learn that its member is cut off, and then switches members.
 */
final class LeaderRequirement implements ServerInterceptor {

  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  /** This is longer than an election takes, so an ordinary change of leader ends no stream. */
  private static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final LocalMember self;
  private final Set<ApiCall> streams = ConcurrentHashMap.newKeySet();
  private long ledNanos = System.nanoTime();

  LeaderRequirement(LocalMember self) {
    this.self = self;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if ("true".equals(headers.get(HAS_LEADER))) {
      if (!self.knowsLeader()) {
        throw EtcdErrors.noLeader();
      }
      if (call.getMethodDescriptor().getType() != MethodType.UNARY) {
        ApiCall stream = ApiCall.current();
        streams.add(stream);
        Context.current().addListener(_ -> streams.remove(stream), Runnable::run);
      }
    }
    return next.startCall(call, headers);
  }

  /** Call this once a second, always on the same thread. */
  void tick() {
    if (self.knowsLeader()) {
      ledNanos = System.nanoTime();
    } else if (System.nanoTime() - ledNanos > LEADERLESS_NANOS) {
      streams.forEach(stream -> stream.fail(EtcdErrors.noLeader().getStatus()));
    }
  }
}
