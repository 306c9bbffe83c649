package sys.storage.raft.server.etcd.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.etcd.api.AuthGrpc;

/**
 * The refusal of a request by one of the member's limits. A refused login, or stream of watches or
 * renewals, gets {@code UNAVAILABLE}, so that its client tries again. If a stream has watches
 * already, only the additional watch is cancelled.
 */
public final class TooManyRequests {

  private static final String PREFIX = "etcdserver: too many requests: ";

  private TooManyRequests() {}

  public static Status because(String reason) {
    return Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + reason);
  }

  public static Status because(MemoryExhaustedException reason) {
    return because(String.valueOf(reason.getMessage()));
  }

  /** Returns the status that a client of this method gets. Only such a refusal changes. */
  public static Status forClientOf(MethodDescriptor<?, ?> method, Status status) {
    Optional<String> reason = reasonOf(status);
    if (reason.isEmpty()) {
      return status;
    }
    // etcd's Go client reopens a watch stream after UNAVAILABLE, but not after RESOURCE_EXHAUSTED.
    if (method.getType() == MethodType.BIDI_STREAMING) {
      return Status.UNAVAILABLE.withDescription(status.getDescription());
    }
    // That client logs in before it opens a stream. If it knows the error's text, it ignores the
    // code.
    return method.getFullMethodName().equals(AuthGrpc.getAuthenticateMethod().getFullMethodName())
        ? Status.UNAVAILABLE.withDescription(
            "etcdserver: the member is too busy for a login: " + reason.get())
        : status;
  }

  /** Returns the reason, or empty if the status is no such refusal. */
  public static Optional<String> reasonOf(Status status) {
    String text = status.getDescription();
    return text != null && text.startsWith(PREFIX)
        ? Optional.of(text.substring(PREFIX.length()))
        : Optional.empty();
  }
}
