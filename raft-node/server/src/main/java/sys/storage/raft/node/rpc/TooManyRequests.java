package sys.storage.raft.node.rpc;

import io.grpc.Status;
import java.util.Optional;
import sys.storage.raft.node.memory.MemoryExhaustedException;

/**
 * The refusal of a request by one of the member's limits. Inside a member, the status includes the
 * reason. A client gets the reason separately, because etcd's libraries compare the whole message.
 *
 * <p>The limit is named in the gRPC trailer {@code raft-reason}, or in the JSON field {@code
 * reason}. A refused stream of watches or renewals gets {@code UNAVAILABLE}, so that its client
 * opens it again. If a stream has watches already, only the additional watch is cancelled.
 */
public final class TooManyRequests {

  private static final String MESSAGE = "etcdserver: too many requests";
  private static final String PREFIX = MESSAGE + ": ";

  private TooManyRequests() {}

  public static Status because(String reason) {
    return Status.RESOURCE_EXHAUSTED.withDescription(PREFIX + reason);
  }

  public static Status because(MemoryExhaustedException reason) {
    return because(String.valueOf(reason.getMessage()));
  }

  /** Returns the reason, or empty if the status is no such refusal. */
  public static Optional<String> reasonOf(Status status) {
    String text = status.getDescription();
    return text != null && text.startsWith(PREFIX)
        ? Optional.of(text.substring(PREFIX.length()))
        : Optional.empty();
  }

  /** Returns the message of any status as a client gets it. */
  public static Optional<String> withoutReason(Status status) {
    return Optional.ofNullable(reasonOf(status).isPresent() ? MESSAGE : status.getDescription());
  }
}
