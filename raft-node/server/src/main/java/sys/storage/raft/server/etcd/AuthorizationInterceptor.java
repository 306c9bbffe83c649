package sys.storage.raft.server.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.util.Objects;
import java.util.Set;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.WatchGrpc;

/**
 * Checks that the caller may use an RPC, before the call reaches its service. A service that this
 * class does not list is restricted to administrators, so a new service is protected by default.
 */
final class AuthorizationInterceptor implements ServerInterceptor {

  private static final Set<String> OPEN =
      Set.of(HealthGrpc.SERVICE_NAME, ServerReflectionGrpc.SERVICE_NAME);

  /** Services that do their own authorization, based on the keys or users in a call. */
  private static final Set<String> CHECKED_BY_SUBJECT =
      Set.of(
          KVGrpc.SERVICE_NAME,
          WatchGrpc.SERVICE_NAME,
          LeaseGrpc.SERVICE_NAME,
          LockGrpc.SERVICE_NAME,
          ElectionGrpc.SERVICE_NAME,
          AuthGrpc.SERVICE_NAME);

  private static final Set<MethodDescriptor<?, ?>> FOR_ALL_USERS =
      Set.of(
          ClusterGrpc.getMemberListMethod(),
          MaintenanceGrpc.getStatusMethod(),
          MaintenanceGrpc.getAlarmMethod(),
          InspectionGrpc.getLocateMethod(),
          InspectionGrpc.getKeysMethod(),
          InspectionGrpc.getChangesMethod(),
          QuotaGrpc.getListQuotasMethod());

  private final ReadableRights state;
  private final CallerAuthenticator authenticator;

  AuthorizationInterceptor(ReadableRights state, CallerAuthenticator authenticator) {
    this.state = state;
    this.authenticator = authenticator;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (state.rights().isClosed()
        && !OPEN.contains(String.valueOf(call.getMethodDescriptor().getServiceName()))) {
      // Go's client would take "authentication is not enabled" as leave to go on without a login.
      return refuse(call, EtcdErrors.notHere("etcdserver: " + PermissionChecker.CLOSED));
    }
    try {
      if (state.rights().areChecked()) {
        check(call.getMethodDescriptor());
      }
      return next.startCall(call, headers);
    } catch (EtcdFailure refused) {
      return refuse(call, EtcdErrors.of(refused));
    }
  }

  private static <Q> ServerCall.Listener<Q> refuse(
      ServerCall<Q, ?> call, StatusRuntimeException refusal) {
    call.close(
        refusal.getStatus(), Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new));
    return new ServerCall.Listener<>() {};
  }

  private void check(MethodDescriptor<?, ?> method) throws EtcdFailure {
    String service = String.valueOf(method.getServiceName());
    if (OPEN.contains(service) || CHECKED_BY_SUBJECT.contains(service)) {
      return;
    }
    if (FOR_ALL_USERS.contains(method)) {
      state.rights().requireUser(authenticator.caller());
    } else {
      state.rights().requireAdministrator(authenticator.caller());
    }
  }
}
