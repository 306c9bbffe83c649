package sys.storage.raft.engine.storage.log;

import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.LogReader;

/**
 * The state of the log after all frames so far. Both writing and recovery build it with {@link
 * #apply}.
 */
final class LogContents {

  private final FrameIndex frames = new FrameIndex();

  /** See {@link LogReader#nextLandmark}. An index that is here in vain does no harm. */
  private final NavigableSet<Long> landmarks = new TreeSet<>();

  /** The term of the last entry, or 0 if that is not known. */
  private long lastTerm;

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
      lastTerm = 0;
      lastIndex = change.resetTo().getAsLong();
      firstIndex = lastIndex + 1;
    }
    if (change.truncateFrom().isPresent() && change.truncateFrom().getAsLong() <= lastIndex) {
      long from = change.truncateFrom().getAsLong();
      frames.truncateFrom(from);
      lastTerm = 0;
      lastIndex = from - 1;
      firstIndex = Math.min(firstIndex, from);
    }
    if (!change.entries().isEmpty()) {
      frames.add(change.entries().getFirst().index(), location);
      lastIndex = change.entries().getLast().index();
    }
    for (Entry entry : change.entries()) {
      if (entry.term() != lastTerm || entry.kind() == Entry.Kind.CONFIGURATION) {
        landmarks.add(entry.index());
        lastTerm = entry.term();
      }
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
    landmarks.headSet(firstIndex).clear();
  }

  long nextLandmark(long index) {
    return Objects.requireNonNullElse(landmarks.higher(index), Long.MAX_VALUE);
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
