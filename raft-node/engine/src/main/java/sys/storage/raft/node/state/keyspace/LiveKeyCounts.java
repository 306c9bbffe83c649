package sys.storage.raft.node.state.keyspace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyRange;

/**
 * Counts the live keys of a range without visiting them all. The sorted records are divided into
 * spans, each with a counter. A count reads records only in the spans at the two ends of its range.
 *
 * <p>Any number of threads may read concurrently, provided that no thread writes.
 */
final class LiveKeyCounts {

  /** The records, including tombstones, of a span that was just loaded or split. */
  private static final int SPAN_RECORDS = 256;

  private static final Key LOWEST_KEY = Key.of(new byte[1]);

  /** The records from {@code start} to the start of the next span. */
  private static final class Span {
    private final Key start;
    private int records;
    private int live;

    /** No key of the span was deleted after this revision. */
    private long lastDeletion;

    private Span(Key start) {
      this.start = start;
    }
  }

  /** A million keys have about 3,000 spans. Their sum costs less than reading one of them. */
  private final List<Span> spans = new ArrayList<>(List.of(new Span(LOWEST_KEY)));

  /** The start of each span once more, because a search here follows a third of the pointers. */
  private final List<byte[]> starts = new ArrayList<>(List.of(LOWEST_KEY.bytes()));

  /** Notes a live key that is greater than all others. */
  void loaded(Key key) {
    if (spans.getLast().records == SPAN_RECORDS) {
      insert(spans.size(), new Span(key));
    }
    spans.getLast().records++;
    spans.getLast().live++;
  }

  /** Notes a record that has just been added to the store. */
  void added(Key key, boolean isLive, KeyRecordStore store) {
    int index = indexOf(key);
    Span span = spans.get(index);
    span.records++;
    span.live += isLive ? 1 : 0;
    if (span.records == 2 * SPAN_RECORDS) {
      insert(index + 1, splitOff(span, store));
    }
  }

  /** Notes that a tombstone has replaced a live key, or the reverse. */
  void replaced(Key key, boolean isLive) {
    spans.get(indexOf(key)).live += isLive ? 1 : -1;
  }

  void deleted(Key key, long revision) {
    Span span = spans.get(indexOf(key));
    span.lastDeletion = Math.max(span.lastDeletion, revision);
  }

  /**
   * Returns the lowest key after a deleted one that may exist at a revision, or the deleted key
   * itself if its own span may have such a key.
   */
  Optional<Key> nextCandidate(Key deleted, long revision) {
    int own = indexOf(deleted);
    for (int i = own; i < spans.size(); i++) {
      Span span = spans.get(i);
      if (span.live > 0 || span.lastDeletion > revision) {
        return Optional.of(i == own ? deleted : span.start);
      }
    }
    return Optional.empty();
  }

  void tombstoneRemoved(Key key) {
    int index = indexOf(key);
    spans.get(index).records--;
    mergeWithNextIfSmall(index);
    mergeWithNextIfSmall(index - 1);
  }

  /** Counts the live keys of a range that is not inverted. */
  long count(KeyRange range, KeyRecordStore store) {
    Key from = range.from().orElse(LOWEST_KEY);
    int first = indexOf(from);
    int last = range.to().map(this::indexOf).orElse(spans.size());
    if (first == last) {
      return countRecords(from, range.to().orElseThrow(), store);
    }
    long keys = -countRecords(spans.get(first).start, from, store);
    for (int i = first; i < last; i++) {
      keys += spans.get(i).live;
    }
    return keys + range.to().map(to -> countRecords(spans.get(last).start, to, store)).orElse(0);
  }

  private static int countRecords(Key from, Key to, KeyRecordStore store) {
    int live = 0;
    Iterator<KeyRecordStore.Entry> entries = store.from(from, true);
    while (entries.hasNext()) {
      KeyRecordStore.Entry entry = entries.next();
      if (entry.key().compareTo(to) >= 0) {
        break;
      }
      live += store.isLive(entry.block()) ? 1 : 0;
    }
    return live;
  }

  /** Shortens a span to its lower half, and returns the upper half. */
  private static Span splitOff(Span span, KeyRecordStore store) {
    boolean allLive = span.live == span.records;
    int live = 0;
    Iterator<KeyRecordStore.Entry> entries = store.from(span.start, true);
    for (int i = 0; i < SPAN_RECORDS; i++) {
      int block = entries.next().block();
      live += allLive || store.isLive(block) ? 1 : 0;
    }
    var upper = new Span(entries.next().key());
    upper.records = span.records - SPAN_RECORDS;
    upper.live = span.live - live;
    upper.lastDeletion = span.lastDeletion;
    span.records = SPAN_RECORDS;
    span.live = live;
    return upper;
  }

  private void mergeWithNextIfSmall(int index) {
    if (index >= 0
        && index + 1 < spans.size()
        && spans.get(index).records + spans.get(index + 1).records <= SPAN_RECORDS) {
      Span next = spans.remove(index + 1);
      starts.remove(index + 1);
      Span span = spans.get(index);
      span.records += next.records;
      span.live += next.live;
      span.lastDeletion = Math.max(span.lastDeletion, next.lastDeletion);
    }
  }

  private void insert(int index, Span span) {
    spans.add(index, span);
    starts.add(index, span.start.bytes());
  }

  private int indexOf(Key key) {
    int found = Collections.binarySearch(starts, key.bytes(), Arrays::compareUnsigned);
    return found >= 0 ? found : -found - 2;
  }
}
