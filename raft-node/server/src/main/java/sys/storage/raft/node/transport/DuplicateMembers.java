package sys.storage.raft.node.transport;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Notices two processes that name themselves the same member: they have copies of one data
 * directory. The one that was here first stays, for as long as it is heard. Any thread.
 */
final class DuplicateMembers {

  /**
   * A member that was started again is let in after this, where nothing has said that its former
   * process has ended: its machine is dead, say. Heartbeats and their answers come far more often.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A few for each member: one process has more than one connection. */
  private final Set<Caller> callers = ConcurrentHashMap.newKeySet();

  /** A connection of a process, as a member. */
  static final class Caller {

    private final String member;
    private final String process;
    private final String address;
    private final long promisedNanos;
    private volatile long heardNanos = System.nanoTime();

    /**
     * @param process empty for that of an earlier release
     * @param promisedNanos see {@link HandshakeHeaders#PROMISED}; 0 for that of an earlier release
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

  /** Why the process is not let in. */
  Optional<String> objection(String member, String process) {
    return callers.stream()
        .filter(first -> first.member.equals(member) && first.isThere())
        .filter(first -> !process.isEmpty() && !first.process.isEmpty())
        .filter(first -> !first.process.equals(process))
        .findFirst()
        .map(
            first ->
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
