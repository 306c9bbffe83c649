package sys.storage.raft.engine.state.read;

import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;

/** The keys of one revision, which are read one slice at a time. */
public interface RangeSource {

  /** Reads the slice of a range that follows {@code after}. */
  default Keyspace.Slice read(KeyRange range, Optional<Key> after, Values values)
      throws EtcdFailure {
    return read(range, after, Integer.MAX_VALUE, values);
  }

  /** Reads a slice of which the caller needs at most {@code limit} keys. */
  Keyspace.Slice read(KeyRange range, Optional<Key> after, int limit, Values values)
      throws EtcdFailure;

  /** Counts all keys of a range. */
  long count(KeyRange range) throws EtcdFailure;

  /** See {@link Keyspace#nearEnd}. */
  Key nearEnd(KeyRange range) throws EtcdFailure;

  /** Reads a key that exists at this revision. */
  KeyValue get(Key key) throws EtcdFailure;

  /** Reads a keyspace directly. The caller must hold the state's lock while it uses the result. */
  static RangeSource of(Keyspace keyspace, long revision) {
    return new RangeSource() {
      @Override
      public Keyspace.Slice read(KeyRange range, Optional<Key> after, int limit, Values values) {
        return keyspace.scan(range, after, revision, limit, values);
      }

      @Override
      public long count(KeyRange range) {
        return keyspace.count(range, revision);
      }

      @Override
      public Key nearEnd(KeyRange range) {
        return keyspace.nearEnd(range);
      }

      @Override
      public KeyValue get(Key key) {
        return keyspace.get(key, revision).orElseThrow();
      }
    };
  }
}
