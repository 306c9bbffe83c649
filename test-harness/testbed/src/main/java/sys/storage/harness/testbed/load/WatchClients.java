package sys.storage.harness.testbed.load;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.simulation.runs.watch.Watched;
import sys.storage.harness.simulation.runs.watch.WatchedKeys;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.cluster.StepFailed;

/** Clients that watch the keys of a load while the load runs. */
public final class WatchClients implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration JOIN_AGAIN = Duration.ofSeconds(1);

  private final List<WatchClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile List<URI> endpoints;

  private WatchClients(int count, ClientAccess entry, List<URI> endpoints) {
    this.endpoints = endpoints;
    for (int number = 1; number <= count; number++) {
      // Half of the clients watch only the first hundred keys, which stop changing after a while.
      WatchedKeys keys = WatchedKeys.withPrefix(number % 4 < 2 ? Load.PREFIX : Load.PREFIX + "00");
      var client = new WatchClient(number, keys, entry, () -> this.endpoints);
      clients.add(client);
      threads.add(Thread.ofPlatform().daemon().name("watcher-" + number).unstarted(client));
    }
  }

  /**
   * Starts the clients.
   *
   * @param endpoints {@code http://host:8080} or {@code https://host:8080} of at least one member
   */
  public static WatchClients start(int count, ClientAccess entry, List<URI> endpoints) {
    var clients = new WatchClients(count, entry, endpoints);
    clients.threads.forEach(Thread::start);
    return clients;
  }

  /** Gives the clients the members' new addresses. */
  public void endpoints(List<URI> now) {
    endpoints = now;
  }

  /**
   * Waits until all clients have seen all events up to a revision, and stops the clients.
   *
   * @param revision a revision of the load's history, not of the etcd API
   * @return the watches of all clients
   * @throws StepFailed if a client does not reach the revision in time
   */
  public List<Watched> upTo(long revision) {
    clients.forEach(client -> client.endAt(revision + EtcdAccess.AHEAD));
    join();
    return clients.stream().flatMap(client -> client.watched().stream()).toList();
  }

  private void join() {
    var patience = Patience.of(LIMIT);
    for (int i = 0; i < threads.size(); i++) {
      try {
        while (!threads.get(i).join(JOIN_AGAIN)) {
          if (patience.isExhausted()) {
            throw new StepFailed(
                "%s received no event from revision %d onwards within %s"
                    .formatted(threads.get(i).getName(), clients.get(i).next(), patience));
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
    clients.forEach(WatchClient::stop);
    join();
  }
}
