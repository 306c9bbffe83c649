package sys.storage.raft.engine.state.etcd;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.RangeSource;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortTarget;
import sys.storage.raft.etcd.api.RangeResponse;

/**
 * Encodes the response to a range request, without its header, while the keys are read. The memory
 * in use does not depend on the size of the range.
 *
 * <p>A range in descending key order is read from its end, a few hundred keys at a time: forwards
 * for the bounds of their slices, and then slice by slice backwards. Any other sorted range is read
 * in passes. Each pass looks at all keys, and selects as many of the next keys in the sort order as
 * fit into a fixed amount of memory.
 */
final class EtcdRangeEncoder {

  /** A sort by value keeps so many bytes of each value, and reads the rest only to break a tie. */
  private static final int SORTED_VALUE_BYTES = 256;

  private final RangeRequest request;
  private final RangeSource source;
  private final Limits limits;
  private final CodedOutputStream out;
  private final KeyRange range;
  private final long limit;
  private long count;
  private long written;
  private boolean more;

  /**
   * @param responseBytes the size at which the response ends. A request with a limit then gets
   *     fewer keys, and any other request fails
   * @param sortBytes the memory for the keys that one pass selects
   */
  record Limits(int responseBytes, int sortBytes) {}

  private EtcdRangeEncoder(
      RangeRequest request, RangeSource source, Limits limits, CodedOutputStream out)
      throws EtcdFailure {
    this.request = request;
    this.source = source;
    this.limits = limits;
    this.out = out;
    this.range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    this.limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
  }

  static void encode(RangeRequest request, RangeSource source, Limits limits, CodedOutputStream out)
      throws IOException, EtcdFailure {
    new EtcdRangeEncoder(request, source, limits, out).encode();
  }

  private void encode() throws IOException, EtcdFailure {
    if (request.getCountOnly()) {
      count = source.count(range);
    } else if (EtcdRangeOrder.needsSorting(request) && request.getSortTarget() == SortTarget.KEY) {
      encodeDescending();
    } else if (EtcdRangeOrder.needsSorting(request)) {
      try {
        encodeSorted();
      } catch (ComparisonFailed e) {
        throw e.failure;
      }
    } else {
      scan(EtcdRangeOrder.values(request), this::write);
    }
    RangeResponse.newBuilder().setMore(more).setCount(count).build().writeTo(out);
    out.flush();
  }

  @FunctionalInterface
  private interface Visitor {
    /** Returns whether further keys are wanted. */
    boolean visit(KeyValue item) throws IOException, EtcdFailure;
  }

  /** Visits the keys that pass the filters in key order, and counts all keys of the range. */
  private void scan(Values values, Visitor visitor) throws IOException, EtcdFailure {
    count = 0;
    boolean wanted = true;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = source.read(range, after, keysNeeded(), values);
      count += slice.items().size();
      for (KeyValue item : slice.items()) {
        wanted = wanted && (!EtcdRangeOrder.passes(request, item) || visitor.visit(item));
      }
      after = slice.resumeAfter();
    } while (wanted && after.isPresent());
    if (after.isPresent()) {
      count = source.count(range);
    }
  }

  /** The most keys that a scan has yet to read. One key beyond the limit shows that more follow. */
  private int keysNeeded() {
    return EtcdRangeOrder.needsWholeRange(request) || EtcdRangeOrder.needsSorting(request)
        ? Integer.MAX_VALUE
        : Math.clamp(limit - count, 0, Integer.MAX_VALUE - 1) + 1;
  }

  /** Adds a key to the response, or returns false if the response is complete without it. */
  private boolean write(KeyValue item) throws IOException, EtcdFailure {
    boolean full = out.getTotalBytesWritten() >= limits.responseBytes();
    if (full && request.getLimit() <= 0) {
      throw new EtcdFailure(EtcdFailure.Reason.RESPONSE_TOO_LARGE);
    }
    more = full || written == limit;
    if (!more) {
      out.writeMessage(
          RangeResponse.KVS_FIELD_NUMBER,
          EtcdRangeReader.message(request.getKeysOnly() ? item.withoutValue() : item));
      written++;
    }
    return !more;
  }

  private void encodeDescending() throws IOException, EtcdFailure {
    count = source.count(range);
    Optional<Key> end = range.to();
    do {
      Key near = source.nearEnd(new KeyRange(range.from(), end));
      for (Key start : sliceStarts(new KeyRange(Optional.of(near), end)).reversed()) {
        for (KeyValue item : all(new KeyRange(Optional.of(start), end)).reversed()) {
          if (EtcdRangeOrder.passes(request, item) && !write(item)) {
            return;
          }
        }
        end = Optional.of(start);
      }
    } while (!end.equals(range.from()));
  }

  private List<Key> sliceStarts(KeyRange part) throws EtcdFailure {
    var starts = new ArrayList<Key>();
    Optional<Key> after = Optional.empty();
    do {
      starts.add(after.map(Key::next).or(part::from).orElseThrow());
      // Only a slice that was read with its values is known to fit into memory with them.
      after = source.read(part, after, EtcdRangeOrder.values(request)).resumeAfter();
    } while (after.isPresent());
    return starts;
  }

  /** Reads the keys of a former slice. Keys that were written since then may have split it. */
  private List<KeyValue> all(KeyRange part) throws EtcdFailure {
    var items = new ArrayList<KeyValue>();
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = source.read(part, after, EtcdRangeOrder.values(request));
      items.addAll(slice.items());
      after = slice.resumeAfter();
    } while (after.isPresent());
    return items;
  }

  private void encodeSorted() throws IOException, EtcdFailure {

    Optional<KeyValue> last = Optional.empty();
    do {
      var pass = new Pass(last);
      scan(Values.neededIf(sortsByValue()), pass);
      List<KeyValue> selected = pass.selected.stream().sorted(pass.order).toList();
      for (KeyValue item : selected) {
        boolean hasValue = request.getKeysOnly() || (sortsByValue() && !mayBeCut(item));
        if (!write(hasValue ? item : source.get(item.key()))) {
          return;
        }
      }
      last = pass.firstLeftOut.map(_ -> selected.getLast());
      more = last.isPresent();
    } while (more && written < limit);
  }

  private boolean sortsByValue() {
    return request.getSortTarget() == SortTarget.VALUE;
  }

  /** Leaves as much of the value as the order needs. */
  private KeyValue cut(KeyValue item) {
    if (!sortsByValue()) {
      return item.withoutValue();
    }
    return mayBeCut(item)
        ? item.withValue(Value.of(Arrays.copyOf(item.value().bytes(), SORTED_VALUE_BYTES)))
        : item;
  }

  private static boolean mayBeCut(KeyValue item) {
    return item.value().bytes().length >= SORTED_VALUE_BYTES;
  }

  private Comparator<KeyValue> orderOfCutItems() {
    Comparator<KeyValue> order = EtcdRangeOrder.of(request);
    return (one, other) -> {
      try {
        return mayBeCut(one) && one.value().equals(other.value())
            ? order.compare(source.get(one.key()), source.get(other.key()))
            : order.compare(one, other);
      } catch (EtcdFailure failure) {
        throw new ComparisonFailed(failure);
      }
    };
  }

  /** Carries a failure out of a comparator. */
  @SuppressWarnings("serial")
  private static final class ComparisonFailed extends RuntimeException {
    private final EtcdFailure failure;

    private ComparisonFailed(EtcdFailure failure) {
      super(failure);
      this.failure = failure;
    }
  }

  /** Selects the keys that directly follow those of the earlier passes in the sort order. */
  private final class Pass implements Visitor {

    private final Comparator<KeyValue> order = orderOfCutItems();
    private final PriorityQueue<KeyValue> selected = new PriorityQueue<>(order.reversed());
    private final Optional<KeyValue> lastWritten;
    private Optional<KeyValue> firstLeftOut = Optional.empty();
    private long bytes;

    private Pass(Optional<KeyValue> lastWritten) {
      this.lastWritten = lastWritten;
    }

    @Override
    public boolean visit(KeyValue whole) {
      KeyValue item = cut(whole);
      if (lastWritten.filter(last -> order.compare(item, last) <= 0).isEmpty()
          && firstLeftOut.filter(first -> order.compare(item, first) > 0).isEmpty()) {
        select(item);
      }
      return true;
    }

    private void select(KeyValue item) {
      selected.add(item);
      bytes += item.bytes() + KeyValue.OBJECT_BYTES;
      while (selected.size() > limit - written
          || (bytes > limits.sortBytes() && selected.size() > 1)) {
        firstLeftOut = Optional.of(selected.remove());
        bytes -= firstLeftOut.get().bytes() + KeyValue.OBJECT_BYTES;
      }
    }
  }
}
