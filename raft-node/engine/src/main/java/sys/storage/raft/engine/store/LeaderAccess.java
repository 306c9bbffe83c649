package sys.storage.raft.engine.store;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.core.configuration.MemberId;

/** Carries requests to the peer port of another member. No method blocks. */
public interface LeaderAccess {

  /**
   * Returns the open connection to a member, or starts connecting if there is none. A member of
   * another cluster refuses the connection.
   *
   * @param term this member's term. Each term gets a new connection, because the connection to a
   *     former leader may have broken unnoticed
   */
  Optional<Link> to(UUID clusterId, MemberId leader, long term);

  /** An open connection. */
  interface Link {

    /**
     * Sends a request, and never repeats a command. The other member passes the request to {@link
     * Store#answer}.
     *
     * @param sender runs the write to the connection; all requests queued by then share a frame
     * @return the response, which has the status {@link ForwardedResponse.Status#UNKNOWN} if the
     *     connection breaks first. A frozen member never answers
     */
    CompletableFuture<ForwardedResponse> ask(
        ForwardedRequest.Kind kind, byte[] payload, Executor sender);
  }
}
