package sys.storage.raft.server.peers.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.standby.etcd.DownloadedEtcdSnapshots;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdReplicator;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.etcdlink.GrpcEtcdClient;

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

  /** Returns false if this member does not copy an etcd at the moment. */
  boolean confirm(String code) {
    Optional<EtcdReplicator> running = replicator;
    running.ifPresent(it -> it.confirm(code));
    return running.isPresent();
  }

  /**
   * Tries new endpoints or credentials before they replace the stored ones.
   *
   * @throws IllegalArgumentException if they do not give root's rights in the copied etcd
   */
  void tryOut(PrimaryAccess next, PrimaryAccess stored) throws InterruptedException {
    if (connectionOf(next).equals(connectionOf(stored))) {
      return;
    }
    try (var etcd = new GrpcEtcdClient(next)) {
      long found = etcd.head().clusterId();
      long copied = cluster.state().lineage().etcd().map(EtcdSource::clusterId).orElse(found);
      if (found != copied) {
        throw new PrimaryClient.Refused(
            "it leads to the etcd cluster %x, but this cluster is a copy of %x"
                .formatted(found, copied));
      }
      var _ = etcd.users();
    } catch (IOException e) {
      // A forced switch must stay possible when etcd is lost.
      if (e instanceof PrimaryClient.Refused
          || !next.promotion().equals(Optional.of(PromotionMode.FORCED))) {
        throw new IllegalArgumentException(
            "the new access to etcd does not work, so the member keeps the old one: "
                + e.getMessage(),
            e);
      }
    }
  }

  private static List<?> connectionOf(PrimaryAccess access) {
    return List.of(
        access.endpoints(), access.login(), access.authority(), access.certificate(), access.key());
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
