package sys.storage.raft.engine.state.keyspace.changes;

import java.util.List;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;

/** The changes from a given revision on, up to the size limit of one response. */
public sealed interface ChangesResult {

  /** The size of all keys and values. */
  int bytes();

  /**
   * A batch of events.
   *
   * @param events in revision order
   * @param next the position to continue from. All earlier changes have been scanned, including
   *     those without a matching event. The position is within a revision only if that revision is
   *     too large for one batch
   */
  record Events(List<ChangeEvent> events, ChangePosition next) implements ChangesResult {

    /** Creates a batch that ends with a whole revision. */
    public Events(List<ChangeEvent> events, long nextRevision) {
      this(events, ChangePosition.startOf(nextRevision));
    }

    public Events {
      events = List.copyOf(events);
    }

    @Override
    public int bytes() {
      int bytes = 0;
      for (ChangeEvent event : events) {
        bytes += event.bytes();
      }
      return bytes;
    }
  }

  /**
   * The requested revision has been compacted. The client must read the state again, and continue
   * from the revision of that read.
   *
   * @param oldestRevision the oldest revision whose changes are still available
   */
  record Compacted(long oldestRevision) implements ChangesResult {
    @Override
    public int bytes() {
      return 0;
    }
  }
}
