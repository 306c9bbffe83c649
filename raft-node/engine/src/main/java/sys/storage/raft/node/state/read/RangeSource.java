package sys.storage.raft.node.state.read;

import java.util.Optional;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyRange;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.keyspace.Keyspace;

/** The keys of one revision, which are read one slice at a time. */
public interface RangeSource {

  /** Reads the slice of a range that follows {@code after}. */
  Keyspace.Slice read(KeyRange range, Optional<Key> after) throws EtcdFailure;

  /** Counts the keys in the slice of a range that follows {@code after}. */
  Keyspace.Count count(KeyRange range, Optional<Key> after) throws EtcdFailure;

  /** Reads a key that exists at this revision. */
  KeyValue get(Key key) throws EtcdFailure;

  /** Counts all keys of a range that follow {@code after}. */
  default long countAll(KeyRange range, Optional<Key> after) throws EtcdFailure {
    long keys = 0;
    Optional<Key> next = after;
    do {
      Keyspace.Count counted = count(range, next);
      keys += counted.keys();
      next = counted.resumeAfter();
    } while (next.isPresent());
    return keys;
  }

  /** Reads a keyspace directly. The caller must hold the state's lock while it uses the result. */
  static RangeSource of(Keyspace keyspace, long revision) {
    return new RangeSource() {
      @Override
      public Keyspace.Slice read(KeyRange range, Optional<Key> after) {
        return keyspace.scan(range, after, revision, Integer.MAX_VALUE);
      }

      @Override
      public Keyspace.Count count(KeyRange range, Optional<Key> after) {
        return keyspace.count(range, after, revision);
      }

      @Override
      public KeyValue get(Key key) {
        return keyspace.get(key, revision).orElseThrow();
      }
    };
  }
}
