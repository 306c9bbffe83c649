package sys.storage.harness.scenarios.load;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.scenarios.cluster.StepFailed;
import sys.storage.harness.simulation.watch.Watched;
import sys.storage.harness.simulation.watch.WatchedKeys;

/** Clients that follow the keys of a load at the same time. */
public final class WatchClients implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration JOIN_AGAIN = Duration.ofSeconds(1);

  private final List<WatchClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile List<URI> endpoints;

  private WatchClients(int count, SSLContext tls, List<URI> endpoints) {
    this.endpoints = endpoints;
    for (int number = 1; number <= count; number++) {
      // Half of them follow the first hundred keys alone, of which there is no news after a while.
      WatchedKeys keys = WatchedKeys.withPrefix(number % 4 < 2 ? Load.PREFIX : Load.PREFIX + "00");
      var client = new WatchClient(number, keys, tls, () -> this.endpoints);
      clients.add(client);
      threads.add(Thread.ofPlatform().daemon().name("watcher-" + number).unstarted(client));
    }
  }

  /**
   * @param endpoints {@code http://host:8080}, or with {@code https}, of some nodes, at least one
   */
  public static WatchClients start(int count, SSLContext tls, List<URI> endpoints) {
    var clients = new WatchClients(count, tls, endpoints);
    clients.threads.forEach(Thread::start);
    return clients;
  }

  /** Tells the clients that the nodes have other addresses now. */
  public void endpoints(List<URI> now) {
    endpoints = now;
  }

  /**
   * Waits until all clients know what happened up to a revision, and ends them.
   *
   * @param revision of the load's history
   * @return all their watches
   * @throws StepFailed when a client is not told so much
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
