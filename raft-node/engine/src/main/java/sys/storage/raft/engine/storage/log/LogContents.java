package sys.storage.raft.engine.storage.log;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;

/**
 * The state of the log after all frames so far. Both writing and recovery build it with {@link
 * #apply}.
 */
final class LogContents {

  private final FrameIndex frames = new FrameIndex();
  private long firstIndex;
  private long lastIndex;
  private HardState hardState = HardState.INITIAL;
  private OptionalLong removed = OptionalLong.empty();

  /** An empty log whose next entry follows {@code lastIndex}. */
  LogContents(long lastIndex) {
    this.firstIndex = lastIndex + 1;
    this.lastIndex = lastIndex;
  }

  /**
   * @throws IllegalArgumentException when the change's entries do not continue the log's indexes,
   *     once its reset and truncation are taken into account
   */
  void check(LogChange change) {
    long last = change.resetTo().orElse(lastIndex);
    long expected = Math.min(last, change.truncateFrom().orElse(Long.MAX_VALUE) - 1) + 1;
    for (Entry entry : change.entries()) {
      if (entry.index() != expected) {
        throw new IllegalArgumentException(
            "entry %d is out of sequence: the log (%d..%d) expects %d next"
                .formatted(entry.index(), firstIndex, lastIndex, expected));
      }
      expected++;
    }
  }

  /** Applies a {@linkplain #check checked} change whose frame is at the given location. */
  void apply(LogChange change, FrameIndex.Location location) {
    if (change.resetTo().isPresent()) {
      frames.clear();
      lastIndex = change.resetTo().getAsLong();
      firstIndex = lastIndex + 1;
    }
    if (change.truncateFrom().isPresent() && change.truncateFrom().getAsLong() <= lastIndex) {
      long from = change.truncateFrom().getAsLong();
      frames.truncateFrom(from);
      lastIndex = from - 1;
      firstIndex = Math.min(firstIndex, from);
    }
    if (!change.entries().isEmpty()) {
      frames.add(change.entries().getFirst().index(), location);
      lastIndex = change.entries().getLast().index();
    }
    hardState = change.hardState().orElse(hardState);
    if (change.removed().isPresent()) {
      removed = change.removed();
    }
  }

  /** Forgets what older segments hold. */
  void dropBefore(int generation) {
    frames.dropBefore(generation);
    firstIndex = frames.isEmpty() ? lastIndex + 1 : frames.firstEntry();
  }

  /**
   * The generation of the first segment with entries after {@code index}; empty if there are none.
   */
  Optional<Integer> generationAfter(long index) {
    return frames.isEmpty() || index >= lastIndex
        ? Optional.empty()
        : Optional.of(frames.location(frames.find(Math.max(index + 1, firstIndex))).generation());
  }

  /** The last entry that lies before this segment. */
  long lastBefore(int generation) {
    int frame = frames.firstFrom(generation);
    return frame < frames.size() ? frames.firstEntry(frame) - 1 : lastIndex;
  }

  FrameIndex frames() {
    return frames;
  }

  long firstIndex() {
    return firstIndex;
  }

  long lastIndex() {
    return lastIndex;
  }

  HardState hardState() {
    return hardState;
  }

  OptionalLong removed() {
    return removed;
  }
}
