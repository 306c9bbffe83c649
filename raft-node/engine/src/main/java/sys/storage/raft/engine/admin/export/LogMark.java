package sys.storage.raft.engine.admin.export;

import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * Identifies an entry, and with it the whole log up to that entry.
 *
 * <p>Within Raft, the index and the term are enough. After volumes were rolled back, however, a
 * cluster uses the same indexes and terms for other entries. The log time tells those histories
 * apart.
 */
public record LogMark(long index, long term, long logTimeMillis) {

  public static LogMark of(Entry entry) {
    return new LogMark(entry.index(), entry.term(), entry.logTimeMillis());
  }

  /** Returns the mark of the last entry that a snapshot includes. */
  public static LogMark of(SnapshotMetadata snapshot) {
    return new LogMark(snapshot.index(), snapshot.term(), snapshot.logTimeMillis());
  }
}
