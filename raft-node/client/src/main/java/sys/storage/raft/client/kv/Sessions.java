package sys.storage.raft.client.kv;

import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A pool of client sessions, which let the cluster distinguish a retried write from a new one (Raft
 * dissertation, section 6.3). A session carries one write at a time, so that its sequence numbers
 * arrive in order. Concurrent writes borrow different sessions. Thread-safe.
 */
final class Sessions {

  private final ConcurrentLinkedDeque<Session> idle = new ConcurrentLinkedDeque<>();

  /** Identifies one write. All attempts of the write use the same identity. */
  record Session(UUID clientId, long sequence) {}

  /** Reuses the most recently returned session, so that few stay in use and the others expire. */
  Session borrow() {
    Session last = idle.pollFirst();
    return last == null
        ? new Session(UUID.randomUUID(), 1)
        : new Session(last.clientId(), last.sequence() + 1);
  }

  /** Returns a session to the pool. After an unknown outcome, abandon the session instead. */
  void giveBack(Session session) {
    idle.offerFirst(session);
  }
}
