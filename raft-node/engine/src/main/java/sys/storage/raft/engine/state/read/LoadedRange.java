package sys.storage.raft.engine.state.read;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;

/** A whole range that is already in memory, in key order. */
public record LoadedRange(List<KeyValue> items) implements RangeSource {

  /** An estimate of the encoding overhead of one key-value pair, or of a response. */
  private static final int MESSAGE_BYTES = 48;

  /** Returns the range if its first slice holds all of its keys. */
  public static Optional<LoadedRange> of(KeyRange range, Keyspace.Slice first) {
    return first.resumeAfter().filter(last -> range.endsBehind(last.next())).isPresent()
        ? Optional.empty()
        : Optional.of(new LoadedRange(first.items()));
  }

  /** Returns about the size of a response with all keys. */
  public int encodedBytes() {
    int bytes = MESSAGE_BYTES;
    for (KeyValue item : items) {
      bytes += item.bytes() + MESSAGE_BYTES;
    }
    return bytes;
  }

  @Override
  public Keyspace.Slice read(KeyRange range, Optional<Key> after, int limit) {
    return new Keyspace.Slice(items, Optional.empty());
  }

  @Override
  public long count(KeyRange range) {
    return items.size();
  }

  @Override
  public KeyValue get(Key key) {
    return items.get(Collections.binarySearch(Lists.transform(items, KeyValue::key), key));
  }
}
