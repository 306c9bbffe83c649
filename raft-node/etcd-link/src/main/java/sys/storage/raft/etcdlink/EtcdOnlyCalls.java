package sys.storage.raft.etcdlink;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import sys.storage.raft.engine.state.read.ReadableState;

/**
 * Refuses the calls that a standby meant for etcd. They arrive here once etcd's address leads to
 * the members, and the refusal tells the standby so.
 */
public final class EtcdOnlyCalls implements ServerInterceptor {
  public static final Metadata.Key<String> HEADER =
      Metadata.Key.of("raft-for-etcd", Metadata.ASCII_STRING_MARSHALLER);

  /** The header's value in a call that asks who answers. Every member refuses it. */
  public static final String PROBE = "probe";

  /** The header's value in other calls. A standby refuses them, so that it never copies itself. */
  public static final String CALL = "call";

  public static final String REFUSAL = "a member of a RaftCluster answers here, and not etcd";

  private final ReadableState state;

  public EtcdOnlyCalls(ReadableState state) {
    this.state = state;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String purpose = headers.get(HEADER);
    if (purpose != null && (purpose.equals(PROBE) || state.lineage().role().copies())) {
      throw Status.FAILED_PRECONDITION.withDescription(REFUSAL).asRuntimeException();
    }
    return next.startCall(call, headers);
  }
}
