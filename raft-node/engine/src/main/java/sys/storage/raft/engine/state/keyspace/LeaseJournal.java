package sys.storage.raft.engine.state.keyspace;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The ids of the leases that were last granted or revoked. With them, the leader follows the leases
 * without reading all of them. The journal is no part of the replicated state.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
public final class LeaseJournal {

  private final int capacity;
  private final Deque<Long> newestFirst = new ArrayDeque<>();
  private long count;

  /** The place in a journal after {@code count} changes. */
  public record Position(LeaseJournal journal, long count) {

    /** The position of a reader that knows no lease yet. */
    public static final Position NONE = new Position(new LeaseJournal(0), 0);
  }

  /**
   * The changes after a position.
   *
   * @param ids empty if the journal does not hold that position, so that any lease may have changed
   * @param end the position for the next read
   */
  public record Changes(Optional<List<Long>> ids, Position end) {}

  /** Creates a journal that keeps the last {@code capacity} changes. */
  public LeaseJournal(int capacity) {
    this.capacity = capacity;
  }

  /** Records that a lease was granted or revoked. */
  public void add(long id) {
    count++;
    newestFirst.addFirst(id);
    if (newestFirst.size() > capacity) {
      newestFirst.removeLast();
    }
  }

  /** Returns the changes after a position, which may be from the journal of a replaced state. */
  public Changes since(Position position) {
    long unread = count - position.count();
    boolean held = position.journal() == this && unread <= newestFirst.size();
    return new Changes(
        held ? Optional.of(newestFirst.stream().limit(unread).toList()) : Optional.empty(),
        new Position(this, count));
  }
}
