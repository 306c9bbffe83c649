package sys.storage.harness.testbed.load;

import java.util.Optional;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;

/** Access through the project's own client. */
final class HttpAccess implements KvAccess {

  private final KvClient client;

  HttpAccess(KvClient client) {
    this.client = client;
  }

  @Override
  public Outcome<KvReply.Written> put(String key, byte[] value, Condition condition) {
    return client.put(key, value, condition);
  }

  @Override
  public Outcome<KvReply.Deleted> delete(String key, Condition condition) {
    return client.delete(key, condition);
  }

  @Override
  public Outcome<Optional<KvReply.Value>> get(String key) {
    return client.get(key, Consistency.LINEARIZABLE);
  }

  @Override
  public void close() {
    client.close();
  }
}
