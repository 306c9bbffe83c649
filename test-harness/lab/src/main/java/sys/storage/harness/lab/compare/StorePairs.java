package sys.storage.harness.lab.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LaboratoryException;
import sys.storage.harness.lab.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsMode;

/** Starts a RaftCluster and an etcd cluster side by side, for etcd's benchmark program. */
public final class StorePairs implements AutoCloseable {

  private final Path projectRoot;
  private final Path etcd = Rivals.etcd();
  private final Path directory;
  private final List<Store> running = new ArrayList<>();
  private volatile Optional<EtcdBenchmark> benchmark = Optional.empty();
  private boolean closed;

  /** Two new clusters with the same settings. */
  public record Pair(LoadedStore ours, LoadedStore etcd) {}

  /**
   * Locates etcd, and starts nothing yet.
   *
   * @param directory where data and logs are written
   * @throws LaboratoryException if etcd is not installed
   */
  public StorePairs(Path projectRoot, Path directory) {
    this.projectRoot = projectRoot;
    this.directory = directory;
  }

  /** Returns whether etcd is installed, and its benchmark program is installed or can be built. */
  public static boolean areAvailable(Path projectRoot) {
    return Rivals.program("ETCD_BIN", "etcd").isPresent() && EtcdBenchmark.isAvailable(projectRoot);
  }

  /**
   * Replaces the previous pair.
   *
   * @param secure whether the clusters require TLS and a user
   */
  public Pair start(boolean secure) throws IOException, InterruptedException {
    stopClusters();
    if (benchmark.isEmpty()) {
      benchmark = Optional.of(EtcdBenchmark.prepare(projectRoot, directory));
    }
    Optional<LoopbackCertificate> certificate =
        secure
            ? Optional.of(LoopbackCertificate.write(directory.resolve("tls"), TlsMode.REQUIRED))
            : Optional.empty();
    Path node = projectRoot.resolve("bin/raft-node");
    return new Pair(
        start(new RaftStore(node, home("raftcluster"), certificate), certificate),
        start(new EtcdStore(etcd, home("etcd"), certificate), certificate));
  }

  private LoadedStore start(HttpStore store, Optional<LoopbackCertificate> certificate)
      throws IOException {
    synchronized (this) {
      if (closed) {
        throw new LaboratoryException("the bench has ended");
      }
      running.add(store);
    }
    store.start();
    return LoadedStore.prepare(store.members(), benchmark.orElseThrow(), certificate);
  }

  private LabHome home(String store) {
    return new LabHome(directory.resolve("workloads-" + store));
  }

  private synchronized void stopClusters() {
    running.forEach(Store::close);
    running.clear();
  }

  /** Stops the load and the clusters. Thread-safe. */
  @Override
  public synchronized void close() {
    closed = true;
    benchmark.ifPresent(EtcdBenchmark::stop);
    stopClusters();
  }
}
