package sys.storage.raft.engine.state.keyspace;

import com.google.common.collect.Comparators;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.quota.Amount;

/**
 * Counts the live keys of a range, and their bytes, without visiting them all. The sorted records
 * are divided into spans, each with a counter. A count reads records only in the spans at the two
 * ends of its range.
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
    private long bytes;

    /** No key of the span was deleted after this revision. */
    private long lastDeletion;

    private Span(Key start) {
      this.start = start;
    }

    /** A tombstone and an absent key have the size 0. */
    private void count(int bytesBefore, int bytesAfter) {
      live += Integer.signum(bytesAfter) - Integer.signum(bytesBefore);
      bytes += bytesAfter - bytesBefore;
    }
  }

  /** A million keys have about 3,000 spans. Their sum costs less than reading one of them. */
  private final List<Span> spans = new ArrayList<>(List.of(new Span(LOWEST_KEY)));

  /** The start of each span once more, because a search here follows a third of the pointers. */
  private final List<byte[]> starts = new ArrayList<>(List.of(LOWEST_KEY.bytes()));

  /** Notes a live key that is greater than all others. */
  void loaded(Key key, int bytes) {
    if (spans.getLast().records == SPAN_RECORDS) {
      insert(spans.size(), new Span(key));
    }
    spans.getLast().records++;
    spans.getLast().count(0, bytes);
  }

  /** Notes a record that has just been added to the store. */
  void added(Key key, int bytes, KeyRecordStore store) {
    int index = indexOf(key);
    Span span = spans.get(index);
    span.records++;
    span.count(0, bytes);
    if (span.records == 2 * SPAN_RECORDS) {
      insert(index + 1, splitOff(span, store));
    }
  }

  void replaced(Key key, int bytesBefore, int bytesAfter) {
    spans.get(indexOf(key)).count(bytesBefore, bytesAfter);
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

  /** Returns a key of a range after which the range has at most one span of records. */
  Key nearEnd(KeyRange range) {
    Key from = range.from().orElse(LOWEST_KEY);
    int last = range.to().map(this::indexOf).orElse(spans.size() - 1);
    if (last > 0 && !range.endsBehind(spans.get(last).start)) {
      last--;
    }
    return Comparators.max(from, spans.get(last).start);
  }

  /** Counts the live keys of a range that is not inverted. */
  Amount count(KeyRange range, KeyRecordStore store) {
    Key from = range.from().orElse(LOWEST_KEY);
    int first = indexOf(from);
    int last = range.to().map(this::indexOf).orElse(spans.size());
    if (first == last) {
      return countRecords(from, range.to().orElseThrow(), store);
    }
    long keys = 0;
    long bytes = 0;
    for (int i = first; i < last; i++) {
      keys += spans.get(i).live;
      bytes += spans.get(i).bytes;
    }
    return new Amount(keys, bytes)
        .minus(countRecords(spans.get(first).start, from, store))
        .plus(
            range
                .to()
                .map(to -> countRecords(spans.get(last).start, to, store))
                .orElse(Amount.ZERO));
  }

  private static Amount countRecords(Key from, Key to, KeyRecordStore store) {
    var sum = new Span(from);
    Iterator<KeyRecordStore.Entry> entries = store.from(from, true);
    while (entries.hasNext()) {
      KeyRecordStore.Entry entry = entries.next();
      if (entry.key().compareTo(to) >= 0) {
        break;
      }
      sum.count(0, store.liveBytes(entry));
    }
    return new Amount(sum.live, sum.bytes);
  }

  /** Shortens a span to its lower half, and returns the upper half. */
  private static Span splitOff(Span span, KeyRecordStore store) {
    var lower = new Span(span.start);
    Iterator<KeyRecordStore.Entry> entries = store.from(span.start, true);
    for (int i = 0; i < SPAN_RECORDS; i++) {
      lower.count(0, store.liveBytes(entries.next()));
    }
    var upper = new Span(entries.next().key());
    upper.records = span.records - SPAN_RECORDS;
    upper.live = span.live - lower.live;
    upper.bytes = span.bytes - lower.bytes;
    upper.lastDeletion = span.lastDeletion;
    span.records = SPAN_RECORDS;
    span.live = lower.live;
    span.bytes = lower.bytes;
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
      span.bytes += next.bytes;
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
