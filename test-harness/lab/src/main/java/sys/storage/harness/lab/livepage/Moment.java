package sys.storage.harness.lab.livepage;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;

/**
 * The state of one cluster and its clients, valid until the next moment in the list.
 *
 * @param requests the requests of all clients so far, in the order in which they were made
 * @param linearizable whether the history so far is linearizable; empty if the checker could not
 *     decide
 */
record Moment(ClusterDisplayFrame frame, List<Request> requests, Optional<Boolean> linearizable) {

  Moment {
    requests = List.copyOf(requests);
  }

  boolean differs(Moment other) {
    return frame.differs(other.frame)
        || !requests.equals(other.requests)
        || !linearizable.equals(other.linearizable);
  }

  /**
   * A client's request and its outcome.
   *
   * @param write true for a write of {@code value}; false for a read whose result is {@code value}
   * @param value 0 for a read that has no response yet, or if the key was never written
   * @param side the member that the client is next to; the client can reach the same members
   * @param answeredBy the member that responded; empty while the client is waiting
   * @param index the index of an acknowledged write in the log of the member that acknowledged it
   * @param lost whether the write was acknowledged but is no longer in any log
   */
  record Request(
      boolean write,
      long value,
      int side,
      Optional<Integer> answeredBy,
      Optional<Long> index,
      boolean lost) {}
}
