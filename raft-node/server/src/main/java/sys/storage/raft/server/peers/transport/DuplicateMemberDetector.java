package sys.storage.raft.server.peers.transport;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Detects two processes that claim to be the same member, because they have copies of one data
 * directory. The second process is refused for as long as the one that connected first keeps
 * sending messages. Thread-safe.
 */
final class DuplicateMemberDetector {

  /**
   * A restarted member is admitted after its old process has sent nothing for this long. That
   * matters if the old connection was never closed, for example because the machine died. A running
   * process does not reach this limit, because heartbeats and their responses are far more
   * frequent.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** The open connections. One process can have several. */
  private final Set<Caller> callers = ConcurrentHashMap.newKeySet();

  /** A connection from a process that claims to be a member. */
  static final class Caller {

    private final String member;
    private final String process;
    private final String address;
    private final long promisedNanos;
    private volatile long heardNanos = System.nanoTime();

    /**
     * Describes a new connection.
     *
     * @param process the id from {@link HandshakeHeaders#PROCESS}
     * @param promisedNanos see {@link HandshakeHeaders#PROMISED}
     */
    Caller(String member, String process, String address, long promisedNanos) {
      this.member = member;
      this.process = process;
      this.address = address;
      this.promisedNanos = promisedNanos;
    }

    long promisedNanos() {
      return promisedNanos;
    }

    void heard() {
      heardNanos = System.nanoTime();
    }

    private boolean isThere() {
      return System.nanoTime() - heardNanos < SILENCE_NANOS;
    }
  }

  /** Returns why the process must be refused, or empty if it may connect. */
  Optional<String> objection(String member, String process) {
    return callers.stream()
        .filter(first -> first.member.equals(member) && first.isThere())
        .filter(first -> !process.isEmpty() && !first.process.isEmpty())
        .filter(first -> !first.process.equals(process))
        .findFirst()
        .map(first ->
            "another process runs as %s, at %s: the two have copies of one data directory. Stop the one that should not be the member"
                .formatted(member, first.address));
  }

  void connected(Caller caller) {
    callers.add(caller);
  }

  void disconnected(Caller caller) {
    callers.remove(caller);
  }
}
