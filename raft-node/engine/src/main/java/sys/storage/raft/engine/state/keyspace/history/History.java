package sys.storage.raft.engine.state.keyspace.history;

import com.google.common.collect.Comparators;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;
import sys.storage.raft.engine.state.keyspace.quota.Amount;

/**
 * The changes of the most recent revisions, in order. The changes of each key form a linked list.
 * Every revision has at least one change, except for the revision given to {@link #pass}, and for
 * one with an {@linkplain #omit omitted} deletion. Not thread-safe.
 */
public final class History implements AutoCloseable {

  private static final int SLICE_BYTES = 256 << 10;
  public static final int SLICE_CHANGES = 512;

  private final ByteRing ring = new ByteRing();
  private final RecentEvents recentEvents = new RecentEvents();

  private final ChangeSamples samples = new ChangeSamples();

  /** The position of the first change of each revision after {@link #forgotten}, in order. */
  private final ByteRing starts = new ByteRing();

  /** The changes up to and including this revision have been discarded. */
  private long forgotten;

  private long newest;

  /** The span of each revision that has more changes than a slice. */
  private final Map<Long, Span> largeRevisions = new HashMap<>();

  /** The keys of the held revisions' omitted deletions. */
  private final NavigableMap<Long, RangeSet<Key>> omitted = new TreeMap<>();

  private long lastOmission;

  /** The span of the newest revision so far. */
  private Optional<Span> newestSpan = Optional.empty();

  /** The lowest and the highest key that a revision changes. */
  private record Span(Key first, Key last, int changes) {

    private Span with(Key key) {
      return new Span(Comparators.min(first, key), Comparators.max(last, key), changes + 1);
    }
  }

  /** Creates an empty history whose first change will follow {@code revision}. */
  public History(long revision) {
    this.forgotten = revision;
    this.newest = revision;
  }

  public RecentEvents recentEvents() {
    return recentEvents;
  }

  public long memoryBytes() {
    return ring.memoryBytes() + starts.memoryBytes();
  }

  /** Returns the newest revision whose changes have been discarded. */
  public long forgotten() {
    return forgotten;
  }

  /**
   * Appends a change of the newest revision or the one after it.
   *
   * @return its position
   */
  public long append(HistoryRecord change) {
    long position = ring.end();
    enter(change.revision());
    rememberSpan(change.key());
    samples.offer(change.key(), position);
    change.appendTo(ring);
    if (holds(change.previous())) {
      setNext(change.previous(), position);
    }
    return position;
  }

  private void enter(long revision) {
    if (revision == newest + 1) {
      newest++;
      rememberPosition(ring.end());
      newestSpan = Optional.empty();
    } else if (revision != newest) {
      throw new IllegalStateException(
          "a change at revision %d is out of order after revision %d".formatted(revision, newest));
    }
  }

  /**
   * Notes that the newest revision, or the one after it, has deleted keys without recording their
   * changes. The earlier changes of those keys are no longer readable either, because their last
   * values are gone.
   */
  public void omit(long revision, KeySpans keys) {
    enter(revision);
    omitted.computeIfAbsent(revision, _ -> TreeRangeSet.create()).addAll(keys.ranges());
    lastOmission = revision;
  }

  /** Returns the last revision with an omitted deletion, or 0. No earlier state can be read. */
  public long lastOmission() {
    return lastOmission;
  }

  /**
   * Returns the last revision, from the given one on, whose omitted deletion may concern a range.
   */
  public OptionalLong lastOmission(KeyRange range, long from) {
    if (from > lastOmission) {
      return OptionalLong.empty();
    }
    return omitted.tailMap(from, true).reversed().entrySet().stream()
        .filter(it ->
            it.getValue().asRanges().stream()
                .anyMatch(span -> range.overlaps(span.lowerEndpoint(), span.upperEndpoint())))
        .mapToLong(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the size of the changes that delete these keys and values. */
  public static long bytesOfDeleting(Amount keys) {
    return keys.bytes() + keys.keys() * (HistoryRecord.FIXED_BYTES + HistoryRecord.VERSION_BYTES);
  }

  private void rememberSpan(Key key) {
    Span span = newestSpan.isPresent() ? newestSpan.get().with(key) : new Span(key, key, 1);
    newestSpan = Optional.of(span);
    if (span.changes() > SLICE_CHANGES) {
      largeRevisions.put(newest, span);
    }
  }

  /**
   * Returns false if a revision certainly changes no key of a range. Watches of other keys can then
   * skip a large revision without reading it.
   */
  public boolean mayTouch(long revision, KeyRange range) {
    Span span = largeRevisions.get(revision);
    return span == null || range.overlaps(span.first(), span.last());
  }

  /**
   * Reports the keys that a revision changes, each as the first and the last key of a span. A large
   * revision is reported as one span.
   */
  public void forEachSpan(long revision, BiConsumer<Key, Key> visit) {
    if (revision <= lastOmission && omitted.containsKey(revision)) {
      omitted
          .get(revision)
          .asRanges()
          .forEach(keys -> visit.accept(keys.lowerEndpoint(), keys.upperEndpoint()));
    }
    Span span = largeRevisions.get(revision);
    if (span != null) {
      visit.accept(span.first(), span.last());
      return;
    }
    long end = startOf(revision + 1);
    for (long position = startOf(revision); position < end; position = after(position)) {
      Key key = keyAt(position);
      visit.accept(key, key);
    }
  }

  /**
   * Skips revisions that have no changes in this history. All earlier changes must have been
   * discarded.
   *
   * @param revision the last skipped revision, which becomes the only held one
   */
  public void pass(long revision) {
    newest = revision;
    forgotten = revision - 1;
    rememberPosition(ring.end());
  }

  /** Returns the revision that was given to {@link #pass}, while that revision is held. */
  public OptionalLong passed() {
    long oldest = forgotten + 1;
    return oldest <= newest
            && startOf(oldest) == startOf(oldest + 1)
            && !omitted.containsKey(oldest)
        ? OptionalLong.of(oldest)
        : OptionalLong.empty();
  }

  /** Whether the change at a position is still held. False for {@link HistoryRecord#NONE}. */
  public boolean holds(long position) {
    return position >= ring.start();
  }

  public HistoryRecord at(long position) {
    return HistoryRecord.read(ring, position, keyAt(position));
  }

  /** Returns the position that follows the change at a position. */
  public long after(long position) {
    return position + sizeAt(position);
  }

  /** Returns the revision of the change at a position, without decoding the whole change. */
  public long revisionAt(long position) {
    return number(position + HistoryRecord.REVISION_AT);
  }

  /** Returns the key of the change at a position, without copying the value. */
  public Key keyAt(long position) {
    byte[] key = new byte[(int) ring.number(position + HistoryRecord.KEY_LENGTH_AT, Short.BYTES)];
    ring.read(position + HistoryRecord.FIXED_BYTES, key, key.length);
    return Key.of(key);
  }

  public long nextOf(long position) {
    return number(position + HistoryRecord.NEXT_AT);
  }

  public boolean isDeletion(long position) {
    return (ring.number(position + HistoryRecord.FLAGS_AT, 1) & HistoryRecord.DELETION) != 0;
  }

  /** Returns 1 for a change that created its key, -1 for a deletion, and 0 for an update. */
  public int growthAt(long position) {
    long flags = ring.number(position + HistoryRecord.FLAGS_AT, 1);
    return ((flags & HistoryRecord.DELETION) == 0 ? 1 : 0)
        - ((flags & HistoryRecord.REPLACED) == 0 ? 0 : 1);
  }

  void setNext(long position, long next) {
    ring.overwrite(position + HistoryRecord.NEXT_AT, Longs.toByteArray(next));
  }

  void setPrevious(long position, long previous) {
    ring.overwrite(position + HistoryRecord.PREVIOUS_AT, Longs.toByteArray(previous));
  }

  private long previousOf(long position) {
    return number(position + HistoryRecord.PREVIOUS_AT);
  }

  /**
   * Returns the position of a revision's first change, or {@link #end} for the next revision.
   *
   * @param revision greater than {@link #forgotten}, and at most the newest revision plus one
   */
  public long startOf(long revision) {
    return revision > newest ? ring.end() : starts.number(slot(revision), Long.BYTES);
  }

  /** Returns the memory that the revisions from the given one on take. */
  public long bytesFrom(long revision) {
    long held = Math.max(revision, forgotten + 1);
    return ring.end() - startOf(held) + starts.end() - slot(held);
  }

  /**
   * Returns the first revision in {@code from..to} from which on the history fits into a size, or
   * {@code to} if there is none.
   */
  public long firstWithin(long bytes, long from, long to) {
    // The steps grow, because the result is usually close to the start.
    long first = from;
    while (first < to && bytesFrom(first) > bytes) {
      long step = 1;
      while (first + 2 * step < to && bytesFrom(first + 2 * step) > bytes) {
        step *= 2;
      }
      first += step;
    }
    return first;
  }

  /**
   * Returns the position of a key's first change after a revision. The expected cost does not grow
   * with the number of the key's changes.
   *
   * @param lastChange the position of the key's last change, which must be after that revision
   * @param revision at least {@link #forgotten}
   */
  public long firstChangeAfter(Key key, long lastChange, long revision) {
    long from = startOf(revision + 1);
    if (previousOf(lastChange) < from) {
      return lastChange;
    }
    long sampled = samples.firstFrom(key, from).orElse(lastChange);
    long position = keyAt(sampled).equals(key) ? sampled : lastChange;
    for (long earlier = previousOf(position); earlier >= from; earlier = previousOf(earlier)) {
      position = earlier;
    }
    return position;
  }

  /** Returns the size of the held changes before a revision. */
  public long bytesBefore(long revision) {
    return startOf(revision) - ring.start();
  }

  /** Returns the position at which the next change will be appended. */
  public long end() {
    return ring.end();
  }

  /** Discards the oldest held revision. */
  public void forgetOldest() {
    forgotten++;
    largeRevisions.remove(forgotten);
    omitted.remove(forgotten);
    ring.dropBefore(startOf(forgotten + 1));
    starts.dropBefore(slot(forgotten + 1));
    samples.dropBefore(ring.start());
  }

  /**
   * Consecutive changes.
   *
   * @param next the position that follows the last of the changes
   */
  public record Slice(List<HistoryRecord> changes, long next) {}

  /**
   * Reads the changes between two positions. Stops early at the size or count limit of a slice.
   * Returns empty if the first change has been discarded.
   */
  public Optional<Slice> slice(long from, long to) {
    if (!holds(from)) {
      return Optional.empty();
    }
    var changes = new ArrayList<HistoryRecord>();
    long position = from;
    while (position < to && position - from < SLICE_BYTES && changes.size() < SLICE_CHANGES) {
      changes.add(at(position));
      position = after(position);
    }
    return Optional.of(new Slice(changes, position));
  }

  private int sizeAt(long position) {
    return (int) ring.number(position, HistoryRecord.SIZE_BYTES);
  }

  private long number(long position) {
    return ring.number(position, Long.BYTES);
  }

  private void rememberPosition(long position) {
    starts.append(Longs.toByteArray(position), Long.BYTES);
  }

  private long slot(long revision) {
    return starts.end() - (newest + 1 - revision) * Long.BYTES;
  }

  @Override
  public void close() {
    ring.close();
    starts.close();
  }
}
