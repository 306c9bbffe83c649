package sys.storage.harness.testbed.load;

import java.util.Optional;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;

/** One of the protocols with which clients read and write keys. Thread-safe. */
interface KvAccess extends AutoCloseable {

  Outcome<KvReply.Written> put(String key, byte[] value, Condition condition);

  Outcome<KvReply.Deleted> delete(String key, Condition condition);

  /** Reads a key linearizably. */
  Outcome<Optional<KvReply.Value>> get(String key);

  /** Closes the connections. */
  @Override
  void close();
}
