package sys.storage.raft.engine.state;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.snapshot.SnapshotBodyWriter;
import sys.storage.raft.engine.storage.snapshot.SnapshotCursor;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/**
 * Executes committed entries. One thread applies entries and restores snapshots. Any thread may
 * capture the state and call the getters.
 */
public interface StateMachine {

  /**
   * Executes committed entries.
   *
   * @param entries consecutive, from {@code appliedIndex() + 1}
   * @param maxReplyBytes a soft limit on the total size of the replies: once it is exceeded, the
   *     remaining entries may be left unexecuted
   * @return one result for each executed entry, in order; at least one
   */
  List<ApplyResult> apply(List<Entry> entries, long maxReplyBytes);

  /**
   * Like {@link #apply}, but stops before an entry that would have to wait for another thread. The
   * result may therefore be empty.
   */
  default List<ApplyResult> applyAtOnce(List<Entry> entries, long maxReplyBytes) {
    return apply(entries, maxReplyBytes);
  }

  /**
   * Replaces the whole state with a snapshot.
   *
   * @throws IOException if reading fails; the state is then lost, and the member must stop
   */
  void restore(SnapshotInput snapshot) throws IOException;

  /**
   * Captures the current state, and returns immediately. Only one capture may be open at a time.
   */
  Capture capture();

  /**
   * Like {@link #capture()}, but omits dispensable history that would enlarge the snapshot beyond a
   * size.
   */
  default Capture capture(long roomBytes) {
    return capture();
  }

  /**
   * Captures the current state for a reader that may be slow. The capture may be open beside
   * another one. Reading it fails once later writes need its memory.
   */
  default Capture captureForClient() {
    return capture();
  }

  /** The index of the last applied entry; initially 0. Never blocks. */
  long appliedIndex();

  /** The newest revision; initially 0. Never blocks. */
  long revision();

  /**
   * The feature level, which determines how commands are executed. It starts at 1, is raised when
   * all members support a higher level, and never decreases. Never blocks.
   */
  int featureLevel();

  /** The off-heap memory that the state needs, without dispensable history. Never blocks. */
  long memoryBytes();

  /**
   * Like {@link #memoryBytes}, but with the retained history, which a snapshot holds too. Never
   * blocks.
   */
  default long memoryBytesWithRetained() {
    return memoryBytes();
  }

  /**
   * Frees expired history, and memory that a finished snapshot, read or compaction has left behind.
   * Writes do that too, but a full or idle member gets none. Call this regularly. May block.
   */
  default void reclaimMemory() {}

  /**
   * A hash of the state, with its log index. Members have the same hash at the same index, unless
   * their states have diverged. Never blocks.
   */
  StateHash hash();

  /** A point-in-time view of the state, which is written while the state machine keeps running. */
  interface Capture extends SnapshotBodyWriter, AutoCloseable {

    /** The metadata of the snapshot to be written. Its size is not known yet. */
    SnapshotMetadata metadata();

    /** The {@link StateMachine#hash} at the time of the capture; empty if none is maintained. */
    default Optional<StateHash> hash() {
      return Optional.empty();
    }

    /** The start of the body. By default, the whole body is one slice. */
    default SnapshotCursor start() {
      return out -> {
        writeTo(out);
        return Optional.empty();
      };
    }

    /** Releases the captured state. Must be called even after a failure. */
    @Override
    void close();
  }
}
