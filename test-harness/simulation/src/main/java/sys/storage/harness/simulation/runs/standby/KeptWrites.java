package sys.storage.harness.simulation.runs.standby;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import sys.storage.raft.client.admin.StandbyStatus.Diverged;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.standby.DivergedWrites;

/** What a member would have written to its file of diverged writes. */
record KeptWrites(Diverged range, long compactedRevision, List<ChangeEvent> changes) {

  static KeptWrites of(DivergedWrites writes) {
    var changes = new ArrayList<ChangeEvent>();
    try {
      writes.forEach(changes::add);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new KeptWrites(writes.range(), writes.compactedRevision(), changes);
  }

  /**
   * Whether a write is recorded. Of a compacted write, only the values that outlived the compaction
   * can be.
   *
   * @param newest the last version before the writes were discarded
   */
  boolean records(Version write, Version newest) {
    long revision = write.revision();
    if (revision <= range.afterRevision() || revision > range.lastRevision()) {
      return false;
    }
    Version compacted = newest.at(compactedRevision);
    return write.changes().stream()
        .filter(change ->
            revision > compactedRevision
                || (change instanceof ChangeEvent.Written put && compacted.has(put.keyValue())))
        .allMatch(changes::contains);
  }
}
