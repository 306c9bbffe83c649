package sys.storage.raft.server.peers.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.StandbyReplicator;

/** The link to a primary that is another RaftCluster. */
final class ClusterLink implements PrimaryLink {
  private static final Logger log = LoggerFactory.getLogger(ClusterLink.class);

  private final MemberClusterAccess cluster;
  private volatile Optional<StandbyReplicator> replicator = Optional.empty();
  private volatile Optional<HttpPrimaryClient> client = Optional.empty();

  ClusterLink(MemberClusterAccess cluster) {
    this.cluster = cluster;
  }

  @Override
  public Duration copy(Optional<PrimaryAccess> access, PromotionMode mode)
      throws IOException, InterruptedException {
    if (replicator.isEmpty()) {
      replicator = Optional.of(new StandbyReplicator(cluster));
    }
    return replicator.orElseThrow().step(connect(access), mode);
  }

  /** Returns false if this member copies nothing. */
  boolean confirm(String code) {
    Optional<StandbyReplicator> running = replicator;
    running.ifPresent(it -> it.confirm(code));
    return running.isPresent();
  }

  /** Tells the former primary that this cluster has taken over. */
  void fence(PrimaryAccess former) throws IOException, InterruptedException {
    stopCopying();
    Fencing.fence(cluster, connect(Optional.of(former)).orElseThrow());
  }

  @Override
  public Optional<StandbyStatus.Copying> status() {
    return replicator.map(StandbyReplicator::status);
  }

  @Override
  public void reconsider(Optional<PrimaryAccess> access) {
    client.ifPresent(HttpPrimaryClient::abort);
  }

  private Optional<PrimaryClient> connect(Optional<PrimaryAccess> wanted) throws IOException {
    if (!wanted.equals(client.map(HttpPrimaryClient::access))) {
      disconnect();
      if (wanted.isPresent()) {
        client = Optional.of(new HttpPrimaryClient(wanted.get(), cluster.node().clusterId()));
      }
    }
    return client.map(PrimaryClient.class::cast);
  }

  private void stopCopying() {
    replicator.ifPresent(StandbyReplicator::close);
    replicator = Optional.empty();
  }

  private void disconnect() {
    Optional<HttpPrimaryClient> open = client;
    client = Optional.empty();
    try {
      if (open.isPresent()) {
        open.get().close();
      }
    } catch (IOException e) {
      log.debug("cannot close the connections to the primary: {}", e.toString());
    }
  }

  @Override
  public void close() {
    stopCopying();
    disconnect();
  }
}
