package sys.storage.raft.server.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.server.etcd.rpc.ApiCall;

/** Fails the calls that concern keys, also running streams, while the member distrusts its keys. */
final class TrustRequirement implements ServerInterceptor {

  /** Operators need these services to find out what is wrong, and to log in for that. */
  private static final Set<String> WITHOUT_KEYS =
      Set.of(
          AuthGrpc.SERVICE_NAME,
          ClusterGrpc.SERVICE_NAME,
          MaintenanceGrpc.SERVICE_NAME,
          HealthGrpc.SERVICE_NAME,
          ServerReflectionGrpc.SERVICE_NAME);

  private final NodeView node;

  TrustRequirement(NodeView node) {
    this.node = node;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    Optional<String> distrust = node.distrust();
    if (distrust.isPresent() && concernsKeys(call)) {
      throw refusal(distrust.get());
    }
    return next.startCall(call, headers);
  }

  private static boolean concernsKeys(ServerCall<?, ?> call) {
    return !WITHOUT_KEYS.contains(String.valueOf(call.getMethodDescriptor().getServiceName()));
  }

  /** On this code, clients go on at another member. */
  static StatusRuntimeException refusal(String why) {
    return EtcdErrors.notHere("etcdserver: " + why);
  }

  /** Call this once a second, on the port's event loop. */
  void endStreams(Supplier<List<ApiCall>> calls) {
    node.distrust()
        .ifPresent(why ->
            calls.get().stream()
                .filter(call ->
                    call.getMethodDescriptor().getType() != MethodType.UNARY && concernsKeys(call))
                .forEach(call -> call.fail(refusal(why).getStatus())));
  }
}
