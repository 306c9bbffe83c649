package sys.storage.raft.etcdlink;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;

/** Stays with one endpoint of etcd until it fails, and then tries the others. Thread-safe. */
final class EtcdEndpoints implements AutoCloseable {
  private final List<String> urls;
  private final EtcdConnector connector;
  private final AtomicLong aborts = new AtomicLong();
  private volatile int preferred;
  private Optional<EtcdConnection> shared = Optional.empty();
  private boolean closed;

  EtcdEndpoints(List<String> urls, EtcdConnector connector) {
    this.urls = urls;
    this.connector = connector;
  }

  <T> T ask(EtcdConnection.Calls<T> calls) throws IOException, InterruptedException {
    return tryEach(calls, false);
  }

  /**
   * Opens a stream, which must close its connection. The connection is the stream's own, so that
   * other calls neither wait behind its data nor end it when they fail.
   */
  <T> T stream(EtcdConnection.Calls<T> opening) throws IOException, InterruptedException {
    return tryEach(opening, true);
  }

  private <T> T tryEach(EtcdConnection.Calls<T> calls, boolean ownConnection)
      throws IOException, InterruptedException {
    long abortsBefore = aborts.get();
    int first = preferred;
    var failures = new ArrayList<IOException>();
    for (int i = 0; i < urls.size(); i++) {
      int index = (first + i) % urls.size();
      EtcdConnection connection = connect(urls.get(index), ownConnection, abortsBefore);
      boolean keep = false;
      try {
        T result = connection.loggedIn(calls);
        preferred = index;
        keep = true;
        return result;
      } catch (IOException e) {
        IOException failure = e instanceof CallFailure call ? call.translated() : e;
        if (failure instanceof EtcdClient.Compacted || failure instanceof EtcdClient.TooLarge) {
          keep = !ownConnection;
          throw failure;
        }
        failures.add(failure);
      } finally {
        // A new connection resolves the name again, and may reach another member behind a Service.
        if (!keep) {
          connection.close();
        }
      }
    }
    throw failures.stream()
        .filter(PrimaryClient.Refused.class::isInstance)
        .findFirst()
        .orElse(failures.getFirst());
  }

  private synchronized EtcdConnection connect(String url, boolean own, long abortsBefore)
      throws IOException {
    if (closed || aborts.get() != abortsBefore) {
      throw new IOException("the call to etcd was aborted, because the role or the access changed");
    }
    if (own) {
      return connector.connect(url);
    }
    if (shared.filter(it -> it.url().equals(url) && !it.isClosed()).isEmpty()) {
      shared.ifPresent(EtcdConnection::close);
      shared = Optional.of(connector.connect(url));
    }
    return shared.orElseThrow();
  }

  /** Closes only the connection of these endpoints, and leaves the connector's others open. */
  synchronized void hangUp() {
    shared.ifPresent(EtcdConnection::close);
  }

  synchronized void abort() {
    aborts.incrementAndGet();
    connector.disconnect();
  }

  @Override
  public synchronized void close() {
    closed = true;
    abort();
  }
}
