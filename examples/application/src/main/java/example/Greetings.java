package example;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;

/** A greeting that is kept in the store. */
public final class Greetings implements AutoCloseable {

  private static final String KEY = "greeting";

  private final KvClient store;

  /**
   * Creates a client of the cluster.
   *
   * @param members the addresses of one or more members, such as http://demo-client:8080
   * @param deadline the time limit of each call, including all its attempts
   */
  public Greetings(List<URI> members, Duration deadline) {
    this.store = new KvClient(new KvClientOptions(members, deadline, deadline));
  }

  /**
   * Stores the greeting. If the outcome is unknown, the greeting may have been written, or may
   * still be written later.
   */
  public Outcome<KvReply.Written> set(String greeting) {
    return store.put(KEY, greeting.getBytes(StandardCharsets.UTF_8));
  }

  public Outcome<Optional<KvReply.Value>> get() {
    return store.get(KEY, Consistency.LINEARIZABLE);
  }

  @Override
  public void close() {
    store.close();
  }
}
