package sys.storage.raft.server.peers.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.etcdlink.GrpcEtcdClient;

/**
 * Notices if the replaced etcd answers again, because its clients would read old data and keep
 * their locks there. One thread looks, and any thread may read the result.
 */
final class FormerEtcd {
  private static final Logger log = LoggerFactory.getLogger(FormerEtcd.class);

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /**
   * The addresses go to other uses in time, and the client certificate must not be kept for ever.
   */
  private static final Duration WATCHED_FOR = Duration.ofDays(30);

  private final MemberClusterAccess cluster;
  private final StandbyFiles files;
  private long nextNanos = System.nanoTime();
  private volatile Optional<String> answersAt = Optional.empty();

  FormerEtcd(MemberClusterAccess cluster, StandbyFiles files) {
    this.cluster = cluster;
    this.files = files;
  }

  Optional<String> answersAt() {
    return answersAt;
  }

  /**
   * Probes etcd if that is due.
   *
   * @param stored the access, until the end of the switch deletes it
   */
  void look(EtcdSource source, Optional<PrimaryAccess> stored) throws InterruptedException {
    if (System.nanoTime() - nextNanos < 0) {
      return;
    }
    Optional<String> found = Optional.empty();
    try {
      Optional<PrimaryAccess> access =
          files.readFormerEtcd(cluster.id(), Instant.now().minus(WATCHED_FOR)).or(() -> stored);
      if (access.isPresent()) {
        found = probe(source, access.get());
      }
    } catch (IOException e) {
      log.debug("the replaced etcd cannot be probed: {}", e.toString());
    }
    if (found.isPresent() && answersAt.isEmpty()) {
      log.warn(
          "the replaced etcd answers at {}: stop it, because its clients read old data and keep their locks there",
          found.get());
    }
    answersAt = found;
    nextNanos = System.nanoTime() + INTERVAL.toNanos();
  }

  private static Optional<String> probe(EtcdSource source, PrimaryAccess access)
      throws IOException, InterruptedException {
    List<String> urls =
        Stream.of(access.endpoints(), source.memberUrls(), source.findings().addresses().urls())
            .flatMap(List::stream)
            .distinct()
            .toList();
    try (var etcd = new GrpcEtcdClient(access)) {
      return etcd.probe(urls, EtcdClient.PROBE_TIMEOUT).stream()
          .filter(it -> it.clusterId().equals(OptionalLong.of(source.clusterId())))
          .map(EtcdClient.Probe::url)
          .findFirst();
    }
  }
}
