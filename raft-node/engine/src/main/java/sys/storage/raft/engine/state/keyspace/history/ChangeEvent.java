package sys.storage.raft.engine.state.keyspace.history;

import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;

/** One change of one key. */
public sealed interface ChangeEvent {

  long revision();

  Key key();

  /** Size of key and value. */
  int bytes();

  /** The version that was replaced or deleted, if the reader requested it. */
  Optional<KeyValue> before();

  record Written(KeyValue keyValue, Optional<KeyValue> before) implements ChangeEvent {

    /** Creates an event without the previous version. */
    public Written(KeyValue keyValue) {
      this(keyValue, Optional.empty());
    }

    @Override
    public long revision() {
      return keyValue.modRevision();
    }

    @Override
    public Key key() {
      return keyValue.key();
    }

    @Override
    public int bytes() {
      return keyValue.bytes() + before.map(KeyValue::bytes).orElse(0);
    }
  }

  record Deleted(Key key, long revision, Optional<KeyValue> before) implements ChangeEvent {

    @Override
    public int bytes() {
      return key.bytes().length + before.map(KeyValue::bytes).orElse(0);
    }
  }
}
