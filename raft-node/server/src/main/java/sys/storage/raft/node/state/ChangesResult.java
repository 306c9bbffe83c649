package sys.storage.raft.node.state;

import java.util.List;

/** The changes from a given revision on, up to the size limit of one response. */
public sealed interface ChangesResult {

  /** Size of all keys and values. */
  int bytes();

  /**
   * A batch of events.
   *
   * @param events in revision order. The events of one revision are never split across batches
   * @param nextRevision the revision to continue from. All earlier revisions have been scanned,
   *     including those without a matching event
   */
  record Events(List<ChangeEvent> events, long nextRevision) implements ChangesResult {
    public Events {
      events = List.copyOf(events);
    }

    @Override
    public int bytes() {
      return events.stream().mapToInt(ChangeEvent::bytes).sum();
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
