package sys.storage.raft.client.kv;

import java.net.URI;
import java.util.List;

/**
 * Selects the members that serve a client's reads. Any member can serve a linearizable read: it
 * gets a read index from the leader, and waits until it has applied the log up to that index. When
 * reads are spread over members and one does not respond within half a second, the client asks
 * another. The client then avoids the slow member for a while.
 */
public sealed interface ReadPreference {

  /** The leader serves all reads, as well as all writes. */
  record Leader() implements ReadPreference {}

  /** The endpoints serve reads in round-robin order. */
  record Any() implements ReadPreference {}

  /** The endpoint with the lowest recent latency serves reads. */
  record Nearest() implements ReadPreference {}

  /**
   * The read replicas serve reads in round-robin order. If no replica responds, the client falls
   * back to the endpoints.
   *
   * @param replicas the address ({@code http://host:8080}) of each replica, or of their Service
   */
  record ReplicasFirst(List<URI> replicas) implements ReadPreference {

    /**
     * Validates the addresses.
     *
     * @throws IllegalArgumentException if the list is empty or an address is malformed
     */
    public ReplicasFirst {
      replicas = List.copyOf(replicas);
      if (replicas.isEmpty()) {
        throw new IllegalArgumentException("replicas is empty: give at least one http://host:8080");
      }
      replicas.forEach(KvClientOptions::check);
    }
  }
}
