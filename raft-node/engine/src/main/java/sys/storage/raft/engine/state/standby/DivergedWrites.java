package sys.storage.raft.engine.state.standby;

import java.io.IOException;
import java.util.Optional;
import sys.storage.raft.client.admin.StandbyStatus.Diverged;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangeReader;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;

/**
 * The writes that this cluster executed, but that its new primary does not have. An instance is
 * valid only during the call to {@link StandbyStorage#keep}.
 */
public final class DivergedWrites {

  private static final int SLICE_BYTES = 1 << 20;

  private final Keyspace keyspace;
  private final long afterRevision;

  public DivergedWrites(Keyspace keyspace, long afterRevision) {
    this.keyspace = keyspace;
    this.afterRevision = afterRevision;
  }

  /** Receives the writes. */
  @FunctionalInterface
  public interface Sink {
    void add(ChangeEvent write) throws IOException;
  }

  public Diverged range() {
    return new Diverged(afterRevision, keyspace.revision());
  }

  /**
   * Returns the revision up to which the diverged writes are compacted. Of those writes, only the
   * values that keys had at this revision remain. Deletions and overwritten values are lost.
   */
  public long compactedRevision() {
    return Math.max(afterRevision, keyspace.oldestForAll());
  }

  /**
   * Passes the writes to the sink: first the compacted ones in key order, and then the others in
   * revision order.
   */
  public void forEach(Sink sink) throws IOException {
    if (compactedRevision() > afterRevision) {
      forEachCompacted(sink);
    }
    var from = ChangePosition.startOf(compactedRevision() + 1);
    while (from.revision() <= keyspace.revision()) {
      ChangesResult.Events slice =
          ChangeReader.read(keyspace, KeyRange.ALL, from, SLICE_BYTES, false);
      for (ChangeEvent write : slice.events()) {
        sink.add(write);
      }
      from = slice.next();
    }
  }

  private void forEachCompacted(Sink sink) throws IOException {
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice =
          keyspace.scan(KeyRange.ALL, after, compactedRevision(), Integer.MAX_VALUE);
      for (KeyValue found : slice.items()) {
        if (found.modRevision() > afterRevision) {
          sink.add(new ChangeEvent.Written(found));
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
  }
}
