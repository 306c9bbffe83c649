package sys.storage.raft.node.api;

import io.javalin.http.Context;
import java.net.URI;
import sys.storage.raft.node.problem.ProblemException;

/** Relays an HTTP request unchanged to a leader of an earlier release. */
@FunctionalInterface
public interface RequestRelay {
  /**
   * Blocks until the leader's response has been relayed to the client.
   *
   * @return false if the request definitely had no effect: the target was unreachable, is not the
   *     leader, or has left the cluster
   * @throws ProblemException if the outcome of a write is unknown
   */
  boolean forward(Context ctx, URI leader, byte[] body, boolean changesState);
}
