package sys.storage.harness.scenarios.load;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.scenarios.history.HistoryRecorder;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;

/** A running load: starts with its clients and ends with {@link #close}. */
public final class Load implements AutoCloseable {

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration JOIN_AGAIN = Duration.ofSeconds(1);

  private final LoadOptions options;
  private final SSLContext tls;
  private final HistoryRecorder history;
  private final Keys keys;
  private volatile Accesses accesses;

  /** With addresses that have changed since; what was begun with them ends with them. */
  private final List<Accesses> former = new ArrayList<>();

  private final List<LoadClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /** The protocols, with the addresses that the nodes have. */
  private record Accesses(KvAccess http, Optional<KvAccess> etcd) {

    Accesses(LoadOptions options, SSLContext tls, List<URI> endpoints) {
      this(options, tls, new KvClientOptions(endpoints, options.deadline(), ATTEMPT_TIMEOUT));
    }

    private Accesses(LoadOptions options, SSLContext tls, KvClientOptions client) {
      this(
          new HttpAccess(new KvClient(client, tls)),
          options.speaksEtcd()
              ? Optional.of(new EtcdAccess(client, tls, EtcdAccess.PORT))
              : Optional.empty());
    }

    KvAccess of(int client) {
      return client % 2 == 0 ? etcd.orElse(http) : http;
    }

    void close() {
      http.close();
      etcd.ifPresent(KvAccess::close);
    }
  }

  private Load(LoadOptions options, HistoryRecorder history, SSLContext tls, List<URI> endpoints) {
    this.options = options;
    this.tls = tls;
    this.history = history;
    this.keys = new Keys(options.keys(), options.operationsPerKey());
    this.accesses = new Accesses(options, tls, endpoints);
    for (int number = 1; number <= options.clients(); number++) {
      int client = number;
      var loadClient = new LoadClient(number, options, keys, history, () -> accesses.of(client));
      clients.add(loadClient);
      threads.add(Thread.ofPlatform().daemon().name("client-" + number).unstarted(loadClient));
    }
  }

  /**
   * @param tls for nodes that speak it
   * @param endpoints {@code http://host:8080}, or with {@code https}, of some nodes, at least one
   */
  public static Load start(
      LoadOptions options, HistoryRecorder history, SSLContext tls, List<URI> endpoints) {
    var load = new Load(options, history, tls, endpoints);
    load.threads.forEach(Thread::start);
    return load;
  }

  /** Tells the clients that the nodes have other addresses now. One thread at a time. */
  public void endpoints(List<URI> now) {
    former.add(accesses);
    accesses = new Accesses(options, tls, now);
  }

  /** How many clients there are. */
  public int clients() {
    return options.clients();
  }

  /** Name of the key with this number, from 0. */
  public static String key(int number) {
    return "%s%04d".formatted(PREFIX, number);
  }

  /** Common beginning of all keys. */
  public static final String PREFIX = "key-";

  /**
   * Reads every key that was ever in use, as one more client of the history.
   *
   * @return the keys that gave no answer
   */
  public List<String> readAll() {
    var reader = new RecordedClient(options.clients() + 1, history, () -> accesses.http());
    return keys.all().stream().filter(key -> reader.get(key).seen().isEmpty()).toList();
  }

  /** How many keys were ever in use. */
  public int keysUsed() {
    return keys.all().size();
  }

  /** Ends the load: each client finishes the operation that it is at. */
  public void stop() {
    clients.forEach(LoadClient::stop);
    Patience patience = Patience.of(options.deadline().plus(Duration.ofSeconds(5)));
    for (Thread thread : threads) {
      try {
        while (!thread.join(JOIN_AGAIN)) {
          if (patience.isExhausted()) {
            throw new IllegalStateException(
                "%s has not finished within %s, although its operation's deadline is %d s"
                    .formatted(thread.getName(), patience, options.deadline().toSeconds()));
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  @Override
  public void close() {
    stop();
    former.forEach(Accesses::close);
    accesses.close();
  }
}
