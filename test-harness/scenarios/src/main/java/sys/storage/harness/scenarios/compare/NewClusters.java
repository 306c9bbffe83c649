package sys.storage.harness.scenarios.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.harness.scenarios.laboratory.LabHome;
import sys.storage.harness.scenarios.laboratory.LaboratoryException;

/**
 * New clusters of this project and of etcd, one at a time, used as most people use a store: see
 * {@link OrdinaryUse}.
 */
public final class NewClusters implements AutoCloseable {

  private final Path node;
  private final Path etcd;
  private final Path directory;
  private Optional<Store> running = Optional.empty();
  private boolean closed;

  /**
   * @param projectRoot where {@code bin/raft-node} is
   * @param directory for data and logs
   * @throws LaboratoryException when etcd is not installed
   */
  public NewClusters(Path projectRoot, Path directory) {
    this.node = projectRoot.resolve("bin/raft-node");
    this.etcd = Rivals.etcd();
    this.directory = directory;
  }

  /** Starts clusters of this project, uses them, and removes them. */
  public List<Figure> useOurs(Duration steady, Duration length)
      throws IOException, InterruptedException {
    return use(
        () -> new RaftStore(node, new LabHome(directory.resolve("new-raftcluster"))),
        steady,
        length);
  }

  /** Starts clusters of etcd, uses them, and removes them. */
  public List<Figure> useEtcd(Duration steady, Duration length)
      throws IOException, InterruptedException {
    return use(
        () -> new EtcdStore(etcd, new LabHome(directory.resolve("new-etcd"))), steady, length);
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

  /** Ends the cluster that runs. Any thread may call. */
  @Override
  public synchronized void close() {
    closed = true;
    running.ifPresent(Store::close);
  }
}
