package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;

/**
 * A new RaftCluster and a new etcd cluster with the same settings, for etcd's benchmark program.
 */
public record StorePair(LoadedStore ours, LoadedStore etcd) {

  /** Returns whether etcd is installed, and its benchmark program is installed or can be built. */
  public static boolean isAvailable(Path projectRoot) {
    return StoreStarter.program("ETCD_BIN", "etcd").isPresent()
        && EtcdBenchmark.isAvailable(projectRoot);
  }

  /**
   * Replaces the running clusters.
   *
   * @param secure whether the clusters require TLS and a user
   */
  public static StorePair start(StoreStarter stores, boolean secure)
      throws IOException, InterruptedException {
    stores.stopAll();
    EtcdBenchmark benchmark = EtcdBenchmark.prepare(stores.projectRoot, stores.directory);
    stores.stopLater(benchmark::stop);
    Optional<LoopbackCertificate> tls =
        secure ? Optional.of(stores.newCertificate()) : Optional.empty();
    return new StorePair(
        LoadedStore.prepare(
            stores.start(Kind.RAFTCLUSTER, List.of(), tls).members(), benchmark, tls),
        LoadedStore.prepare(stores.start(Kind.ETCD, List.of(), tls).members(), benchmark, tls));
  }
}
