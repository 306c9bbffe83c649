package sys.storage.raft.etcdlink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Revision;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchResponse;

/** Turns watch responses into whole revisions. A fragment may end in the middle of a revision. */
final class RevisionAssembler {
  static final int MAX_REVISION_BYTES = 16 << 20;

  private static final int BATCH_BYTES = 1 << 20;

  /** The heap of an event's objects, which dominates in the deletion of a large range. */
  private static final int EVENT_BYTES = 128;

  private long awaited;
  private final Queue<Revision> whole = new ArrayDeque<>();
  private long wholeBytes;
  private List<Event> partial = new ArrayList<>();
  private long partialBytes;
  private long number;

  /**
   * @param first earlier revisions are left out
   */
  RevisionAssembler(long first) {
    this.awaited = first;
  }

  /**
   * The first revision that is not complete yet. Earlier ones are left out if they arrive again.
   */
  long awaited() {
    return awaited;
  }

  void add(WatchResponse response) throws EtcdClient.TooLarge {
    for (Event event : response.getEventsList()) {
      if (event.getKv().getModRevision() != number) {
        complete();
        number = event.getKv().getModRevision();
      }
      if (number >= awaited) {
        partial.add(event);
        partialBytes += bytes(event);
      }
      if (partialBytes > MAX_REVISION_BYTES) {
        throw new EtcdClient.TooLarge(
            "revision %d of etcd changes more than %d MiB, so it needs a snapshot"
                .formatted(number, MAX_REVISION_BYTES >> 20));
      }
    }
    if (!response.getFragment() && response.getEventsCount() > 0) {
      complete();
    }
  }

  private static long bytes(Event event) {
    return (long) EVENT_BYTES + event.getSerializedSize();
  }

  private void complete() {
    if (!partial.isEmpty()) {
      whole.add(new Revision(number, partial));
      wholeBytes += partialBytes;
      awaited = number + 1;
      partial = new ArrayList<>();
      partialBytes = 0;
    }
  }

  boolean isEmpty() {
    return whole.isEmpty();
  }

  boolean hasFullBatch() {
    return wholeBytes >= BATCH_BYTES;
  }

  List<Revision> takeBatch() {
    var batch = new ArrayList<Revision>();
    long before = wholeBytes;
    while (!whole.isEmpty() && before - wholeBytes < BATCH_BYTES) {
      batch.add(whole.remove());
      wholeBytes -= batch.getLast().events().stream().mapToLong(RevisionAssembler::bytes).sum();
    }
    return batch;
  }
}
