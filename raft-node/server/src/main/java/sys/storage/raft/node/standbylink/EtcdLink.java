package sys.storage.raft.node.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.node.etcdlink.GrpcEtcdClient;
import sys.storage.raft.node.standby.MemberClusterAccess;
import sys.storage.raft.node.standby.StandbyFiles;
import sys.storage.raft.node.standby.etcd.DownloadedEtcdSnapshots;
import sys.storage.raft.node.standby.etcd.EtcdClient;
import sys.storage.raft.node.standby.etcd.EtcdReplicator;

/** The link to a primary that is an etcd. */
final class EtcdLink implements PrimaryLink {
  private final MemberClusterAccess cluster;
  private final StandbyFiles files;
  private volatile Optional<EtcdReplicator> replicator = Optional.empty();
  private volatile Optional<GrpcEtcdClient> client = Optional.empty();

  EtcdLink(MemberClusterAccess cluster, StandbyFiles files) {
    this.cluster = cluster;
    this.files = files;
  }

  @Override
  public Duration copy(Optional<PrimaryAccess> access, PromotionMode mode)
      throws IOException, InterruptedException {
    if (replicator.isEmpty()) {
      replicator =
          Optional.of(new EtcdReplicator(cluster, new DownloadedEtcdSnapshots(cluster, files)));
    }
    return replicator.orElseThrow().step(connect(access), mode == PromotionMode.FORCED);
  }

  @Override
  public Optional<StandbyStatus.Copying> status() {
    return replicator.map(EtcdReplicator::status);
  }

  /** A new role aborts nothing, because a download would then start from the beginning. */
  @Override
  public void reconsider(Optional<PrimaryAccess> access) {
    Optional<GrpcEtcdClient> open = client;
    if (open.isPresent() && !access.equals(Optional.of(open.get().access()))) {
      open.get().abort();
    }
  }

  private Optional<EtcdClient> connect(Optional<PrimaryAccess> wanted) throws IOException {
    if (!wanted.equals(client.map(GrpcEtcdClient::access))) {
      disconnect();
      if (wanted.isPresent()) {
        client = Optional.of(new GrpcEtcdClient(wanted.get()));
      }
    }
    return client.map(EtcdClient.class::cast);
  }

  private void disconnect() {
    // A method reference would load the client's classes in every member.
    if (client.isPresent()) {
      client.get().close();
      client = Optional.empty();
    }
  }

  @Override
  public void close() {
    replicator.ifPresent(EtcdReplicator::close);
    replicator = Optional.empty();
    disconnect();
  }
}
