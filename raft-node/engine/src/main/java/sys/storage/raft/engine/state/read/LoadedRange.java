package sys.storage.raft.engine.state.read;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;

/** A whole range that is already in memory, in key order. */
public record LoadedRange(List<KeyValue> items) implements RangeSource {

  /** The most that the encoding adds to one key-value pair, or to a response. */
  private static final int MESSAGE_BYTES = 56;

  /** Returns the range if its first slice holds all of its keys. */
  public static Optional<LoadedRange> of(KeyRange range, Keyspace.Slice first) {
    return first.resumeAfter().filter(last -> range.endsBehind(last.next())).isPresent()
        ? Optional.empty()
        : Optional.of(new LoadedRange(first.items()));
  }

  /** Returns an upper bound on the size of a response with all keys. */
  public int encodedBytes() {
    int bytes = MESSAGE_BYTES;
    for (KeyValue item : items) {
      bytes += item.bytes() + MESSAGE_BYTES;
    }
    return bytes;
  }

  @Override
  public Keyspace.Slice read(KeyRange range, Optional<Key> after, int limit, Values values) {
    return new Keyspace.Slice(items, Optional.empty());
  }

  @Override
  public long count(KeyRange range) {
    return items.size();
  }

  @Override
  public Key nearEnd(KeyRange range) {
    return range.from().orElseThrow();
  }

  @Override
  public KeyValue get(Key key) {
    return items.get(Collections.binarySearch(Lists.transform(items, KeyValue::key), key));
  }
}
