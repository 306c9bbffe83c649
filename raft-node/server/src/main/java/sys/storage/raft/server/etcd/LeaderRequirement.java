package sys.storage.raft.server.etcd;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.server.etcd.rpc.ApiCall;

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
  private long ledTerm = Long.MAX_VALUE;

  LeaderRequirement(LocalMember self) {
    this.self = self;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if ("true".equals(headers.get(HAS_LEADER))) {
      if (!hasLeader()) {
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

  /**
   * A handover counts as having a leader, so that a call waits for its end. A new term shows such
   * an election: because of pre-vote, a member that is cut off stays in its term.
   */
  private boolean hasLeader() {
    Optional<CoreStatus> status = self.status();
    if (status.isEmpty()) {
      return false;
    }
    if (status.get().leader().isEmpty()) {
      return status.get().term() > ledTerm && !isOverdue();
    }
    ledNanos = System.nanoTime();
    ledTerm = status.get().term();
    return true;
  }

  private boolean isOverdue() {
    return System.nanoTime() - ledNanos > LEADERLESS_NANOS;
  }

  /** Call this once a second, on the port's event loop. */
  void tick() {
    if (!hasLeader() && isOverdue()) {
      streams.forEach(stream -> stream.fail(EtcdErrors.noLeader().getStatus()));
    }
  }
}
