package sys.storage.raft.engine.member;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.read.StateHash;

/**
 * Hashes of the state at fixed indexes, which must be equal on all members. Comparing them is the
 * only way to detect that equal logs have produced different states. Thread-safe.
 */
public final class StateHashes {

  /** A hash is kept at each log index that is a multiple of this number. */
  static final long INTERVAL = 256;

  private static final int KEPT = 256;

  /**
   * The number of snapshot hashes to keep: enough for the files on disk and a few unfinished ones.
   */
  private static final int SNAPSHOTS_KEPT = 4;

  private final Deque<StateHash> kept = new ArrayDeque<>();
  private final Deque<StateHash> ofSnapshots = new ArrayDeque<>();

  synchronized void keep(StateHash hash) {
    if (kept.size() == KEPT) {
      kept.removeFirst();
    }
    kept.addLast(hash);
  }

  /** Keeps the hash of a state that a snapshot holds. */
  synchronized void keepOfSnapshot(StateHash hash) {
    if (ofSnapshots.size() == SNAPSHOTS_KEPT) {
      ofSnapshots.removeFirst();
    }
    ofSnapshots.addLast(hash);
  }

  /**
   * Finds the hash of the state in a snapshot. Restoring the snapshot must produce the same hash.
   *
   * @param index index of the snapshot
   * @return empty when the snapshot is not one of the latest
   */
  public synchronized Optional<StateHash> ofSnapshot(long index) {
    return ofSnapshots.stream().filter(one -> one.appliedIndex() == index).findFirst();
  }

  /** The latest hashes, in index order. */
  public synchronized List<StateHash> latest() {
    return List.copyOf(kept);
  }
}
