package sys.storage.harness.testbed.load;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.raft.client.kv.KvClientOptions;

/** A running load. The clients start when the load is created, and stop on {@link #close}. */
public final class Load implements AutoCloseable {

  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration JOIN_AGAIN = Duration.ofSeconds(1);

  private final LoadOptions options;
  private final ClientAccess entry;
  private final HistoryRecorder history;
  private final Keys keys;
  private volatile Accesses accesses;

  /** Accesses with outdated addresses. They stay open so that their operations can finish. */
  private final List<Accesses> former = new ArrayList<>();

  private List<URI> endpoints;
  private final List<LoadClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /** The access for each protocol, for one set of member addresses. */
  private record Accesses(KvAccess http, Optional<KvAccess> etcd) {

    Accesses(LoadOptions options, ClientAccess entry, List<URI> endpoints) {
      this(options, entry, new KvClientOptions(endpoints, options.deadline(), ATTEMPT_TIMEOUT));
    }

    private Accesses(LoadOptions options, ClientAccess entry, KvClientOptions client) {
      this(
          new HttpAccess(entry.client(client)),
          options.speaksEtcd()
              ? Optional.of(new EtcdAccess(client, entry, EtcdAccess.PORT))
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

  private Load(
      LoadOptions options, HistoryRecorder history, ClientAccess entry, List<URI> endpoints) {
    this.options = options;
    this.endpoints = List.copyOf(endpoints);
    this.entry = entry;
    this.history = history;
    this.keys = new Keys(options.keys(), options.operationsPerKey());
    this.accesses = new Accesses(options, entry, endpoints);
    for (int number = 1; number <= options.clients(); number++) {
      int client = number;
      var loadClient = new LoadClient(number, options, keys, history, () -> accesses.of(client));
      clients.add(loadClient);
      threads.add(Thread.ofPlatform().daemon().name("client-" + number).unstarted(loadClient));
    }
  }

  /**
   * Starts the clients.
   *
   * @param entry what the members ask of a client
   * @param endpoints {@code http://host:8080} or {@code https://host:8080} of at least one member
   */
  public static Load start(
      LoadOptions options, HistoryRecorder history, ClientAccess entry, List<URI> endpoints) {
    var load = new Load(options, history, entry, endpoints);
    load.threads.forEach(Thread::start);
    return load;
  }

  /** Gives the clients the members' new addresses. Only one thread may call at a time. */
  public void endpoints(List<URI> now) {
    // New connections make all clients wait for a login, which would look like a pause of the
    // store.
    if (now.equals(endpoints)) {
      return;
    }
    endpoints = List.copyOf(now);
    former.add(accesses);
    accesses = new Accesses(options, entry, now);
  }

  public int clients() {
    return options.clients();
  }

  /** Returns the name of the key with this zero-based number. */
  public static String key(int number) {
    return "%s%04d".formatted(PREFIX, number);
  }

  /** The common prefix of all keys. */
  public static final String PREFIX = "key-";

  /**
   * Reads every key that was ever in use, and records the reads as those of an additional client.
   *
   * @return the keys that could not be read
   */
  public List<String> readAll() {
    var reader = new RecordedClient(options.clients() + 1, history, () -> accesses.http());
    return keys.all().stream().filter(key -> reader.get(key).seen().isEmpty()).toList();
  }

  /** How many keys were ever in use. */
  public int keysUsed() {
    return keys.all().size();
  }

  /** Stops the load, and waits until each client has finished its current operation. */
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
