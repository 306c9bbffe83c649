package sys.storage.harness.lab.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LaboratoryException;

/**
 * Measures new clusters of this project and of etcd, one at a time, under the typical usage of
 * {@link OrdinaryUse}.
 */
public final class NewClusters implements AutoCloseable {

  private final Path node;
  private final Path etcd;
  private final Path directory;
  private Optional<Store> running = Optional.empty();
  private boolean closed;

  /**
   * Locates etcd, and starts nothing yet.
   *
   * @param projectRoot the directory that contains {@code bin/raft-node}
   * @param directory where data and logs are written
   * @throws LaboratoryException if etcd is not installed
   */
  public NewClusters(Path projectRoot, Path directory) {
    this.node = projectRoot.resolve("bin/raft-node");
    this.etcd = Rivals.etcd();
    this.directory = directory;
  }

  /** Starts, measures and removes clusters of this project. */
  public List<Figure> useOurs(Duration steady, Duration length)
      throws IOException, InterruptedException {
    return use(
        () ->
            new RaftStore(
                node, new LabHome(directory.resolve("new-raftcluster")), Optional.empty()),
        steady,
        length);
  }

  /** Starts, measures and removes etcd clusters. */
  public List<Figure> useEtcd(Duration steady, Duration length)
      throws IOException, InterruptedException {
    return use(
        () -> new EtcdStore(etcd, new LabHome(directory.resolve("new-etcd")), Optional.empty()),
        steady,
        length);
  }

  private synchronized <T extends Store> T begin(T store) {
    if (closed) {
      throw new LaboratoryException("the bench has ended");
    }
    running = Optional.of(store);
    return store;
  }

  /** Each API gets a cluster of its own, so that the other API has not warmed it up. */
  private List<Figure> use(Supplier<HttpStore> stores, Duration steady, Duration length)
      throws IOException, InterruptedException {
    var figures = new ArrayList<Figure>();
    try (HttpStore store = begin(stores.get());
        OrdinaryUse use = start(store)) {
      figures.addAll(use.measure(steady, length));
    }
    try (HttpStore store = begin(stores.get());
        OrdinaryUse use = start(store)) {
      figures.addAll(use.measureHttp());
    }
    return figures;
  }

  private static OrdinaryUse start(HttpStore store) throws IOException {
    store.start();
    return new OrdinaryUse(store.members());
  }

  /** Stops the running cluster. Thread-safe. */
  @Override
  public synchronized void close() {
    closed = true;
    running.ifPresent(Store::close);
  }
}
