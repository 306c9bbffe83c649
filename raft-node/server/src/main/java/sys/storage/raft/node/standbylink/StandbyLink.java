package sys.storage.raft.node.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.etcdlink.GrpcEtcdClient;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.standby.DownloadedEtcdSnapshots;
import sys.storage.raft.node.standby.EtcdReplicator;
import sys.storage.raft.node.standby.Fencing;
import sys.storage.raft.node.standby.MemberClusterAccess;
import sys.storage.raft.node.standby.PrimaryClient;
import sys.storage.raft.node.standby.Replicator;
import sys.storage.raft.node.standby.StandbyAdmission;
import sys.storage.raft.node.standby.StandbyFiles;
import sys.storage.raft.node.standby.StandbyReplicator;
import sys.storage.raft.node.standby.StoredPrimaryAccess;
import sys.storage.raft.node.state.etcd.EtcdRevisions;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.tls.StandbyClientTls;

/**
 * A member's thread for calls to another cluster. The leader of a standby runs a {@link
 * Replicator}. After a promotion without a hand-over, every member that has the former primary's
 * endpoints and credentials fences that cluster.
 */
public final class StandbyLink implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(StandbyLink.class);

  private static final Duration LOOK = Duration.ofSeconds(1);

  /** A follower of a standby polls its role more often, because it may become the leader. */
  private static final Duration LOOK_AS_STANDBY = Duration.ofMillis(200);

  private final StoredPrimaryAccess access;
  private final StandbyAdmission admission;
  private final MemberClusterAccess cluster;
  private final StandbyFiles files;
  private final Semaphore wake = new Semaphore(0);
  private final Thread thread;
  private volatile Optional<Replicator> copier = Optional.empty();
  private volatile Optional<HttpPrimaryClient> primary = Optional.empty();
  private volatile Optional<GrpcEtcdClient> etcd = Optional.empty();
  private String logged = "";

  public StandbyLink(MemberClusterAccess cluster, StandbyFiles files) {
    this.cluster = cluster;
    this.files = files;
    this.access = new StoredPrimaryAccess(cluster.node(), files);
    this.admission = new StandbyAdmission(cluster.node(), cluster.state(), access);
    this.thread = Thread.ofVirtual().name("standby").unstarted(UncaughtErrors.reporting(this::run));
  }

  public StandbyAdmission admission() {
    return admission;
  }

  /** Starts the thread. Call this after the member has started and before its ports open. */
  public void start() {
    admission.recovered();
    files.deleteEtcdDownload();
    thread.start();
  }

  public MemberClusterAccess cluster() {
    return cluster;
  }

  /** The primary's endpoints and credentials, if this member has them. */
  public Optional<PrimaryAccess> access() {
    return access.get();
  }

  public StandbyStatus status() {
    Lineage lineage = cluster.state().lineage();
    return new StandbyStatus(
        lineage.role().wireName(),
        lineage.standing().version(),
        lineage.epochs().number(),
        access.get().map(PrimaryAccess::version),
        copier.filter(_ -> lineage.role().copies()).map(Replicator::status),
        lineage
            .promotion()
            .filter(_ -> lineage.standing().acceptsWrites())
            .map(it -> lineage.etcd().isPresent() ? withEtcdRevision(it) : it),
        lineage.diverged());
  }

  private static StandbyStatus.Promotion withEtcdRevision(StandbyStatus.Promotion done) {
    return new StandbyStatus.Promotion(
        done.revision(),
        done.lossless(),
        done.formerFenced(),
        Optional.of(EtcdRevisions.toEtcd(done.revision())));
  }

  /**
   * Stores the primary's endpoints and credentials, or deletes them if {@code next} is empty.
   *
   * @return whether anything changed
   * @throws IllegalArgumentException when the certificates cannot be used
   * @throws IOException when the data directory cannot be written
   */
  public boolean setAccess(UUID clusterId, Optional<PrimaryAccess> next) throws IOException {
    try {
      if (next.isPresent()) {
        var unused = StandbyClientTls.context(next.get());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    boolean changed = access.set(clusterId, next);
    if (changed) {
      reconsider();
    }
    return changed;
  }

  /** See {@link Fencing#objectionToFollowing}. Blocks while it calls the stored endpoints. */
  public Optional<String> objectionToFollowing() throws IOException, InterruptedException {
    Optional<PrimaryAccess> wanted = access.get();
    if (wanted.isEmpty()) {
      return Optional.of(
          "the leader has no access to the primary: call /admin/primary-access first");
    }
    if (wanted.get().leadsToEtcd()) {
      return Fencing.objectionToFollowingEtcd(cluster.state());
    }
    try (var other = new HttpPrimaryClient(wanted.get(), Optional.empty())) {
      return Fencing.objectionToFollowing(cluster.state().lineage(), other);
    }
  }

  /** Explains why a switch from etcd must not begin. */
  public Optional<String> objectionToPromotion() {
    return access
        .get()
        .filter(PrimaryAccess::leadsToEtcd)
        .flatMap(_ -> Fencing.objectionToReplacingEtcd(cluster.state()));
  }

  /**
   * Aborts the call in progress, so that a change of the role, endpoints or credentials takes
   * effect at once.
   */
  public void reconsider() {
    primary.ifPresent(HttpPrimaryClient::abort);
    // Calls to etcd are useful in either role, and an aborted download would start from the
    // beginning.
    Optional<GrpcEtcdClient> open = etcd;
    if (open.isPresent() && !access.get().equals(Optional.of(open.get().access()))) {
      open.get().abort();
    }
    wake.release();
  }

  private void run() {
    try {
      while (true) {
        var unused = wake.tryAcquire(step().toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      log.debug("the member is stopping, which ends its calls to other clusters");
    } finally {
      stopCopying();
      disconnect();
    }
  }

  private Duration step() throws InterruptedException {
    Optional<CoreStatus> core = cluster.node().member().map(RaftMember::status);
    var unused = core.map(admission::observe);
    Lineage lineage = cluster.state().lineage();
    try {
      if (lineage.role().copies() && core.filter(it -> it.role() == Role.LEADER).isPresent()) {
        return copy();
      }
      stopCopying();
      Optional<PrimaryClient> former = lineage.mustFenceFormer() ? connect() : Optional.empty();
      if (former.isPresent()) {
        Fencing.fence(cluster, former.get());
        log.info("the former primary accepts no more writes");
      } else {
        disconnect();
      }
    } catch (IOException e) {
      logOnce("fencing", "the former primary is not fenced yet: " + e.getMessage());
    }
    return lineage.role().copies() ? LOOK_AS_STANDBY : LOOK;
  }

  private Duration copy() throws IOException, InterruptedException {
    Optional<PrimaryAccess> toEtcd = access.get().filter(PrimaryAccess::leadsToEtcd);
    // A copy of etcd is never promoted by the rules for a RaftCluster, whatever the access says.
    Replicator running = replicator(toEtcd.isPresent() || cluster.state().lineage().followsEtcd());
    Duration pause =
        switch (running) {
          case StandbyReplicator ofCluster -> ofCluster.step(connect(), access.promotionMode());
          case EtcdReplicator ofEtcd ->
              ofEtcd.step(
                  toEtcd.isPresent() ? Optional.of(connectToEtcd(toEtcd.get())) : Optional.empty(),
                  access.promotionMode() == PromotionMode.FORCED);
        };
    Lineage lineage = cluster.state().lineage();
    if (lineage.role().copies()) {
      StandbyStatus.Copying status = running.status();
      logOnce(
          status.state() + status.etcd().map(StandbyStatus.EtcdSwitch::step).orElse(""),
          "standby: " + status.message());
    } else {
      log.info("this cluster is now the primary of epoch {}", lineage.epochs().number());
    }
    return pause;
  }

  private Replicator replicator(boolean ofEtcd) {
    if (copier.filter(it -> (it instanceof EtcdReplicator) == ofEtcd).isEmpty()) {
      stopCopying();
      copier =
          Optional.of(
              ofEtcd
                  ? new EtcdReplicator(cluster, new DownloadedEtcdSnapshots(cluster, files))
                  : new StandbyReplicator(cluster));
    }
    return copier.orElseThrow();
  }

  private void logOnce(String condition, String message) {
    if (!condition.equals(logged)) {
      logged = condition;
      log.info("{}", message);
    }
  }

  private Optional<PrimaryClient> connect() throws IOException {
    Optional<PrimaryAccess> wanted = access.get().filter(it -> !it.leadsToEtcd());
    if (etcd.isPresent() || !wanted.equals(primary.map(HttpPrimaryClient::access))) {
      disconnect();
      primary =
          wanted.isPresent()
              ? Optional.of(new HttpPrimaryClient(wanted.get(), cluster.node().clusterId()))
              : Optional.empty();
    }
    return primary.map(PrimaryClient.class::cast);
  }

  private GrpcEtcdClient connectToEtcd(PrimaryAccess wanted) throws IOException {
    if (etcd.isEmpty() || !etcd.get().access().equals(wanted)) {
      disconnect();
      etcd = Optional.of(new GrpcEtcdClient(wanted));
    }
    return etcd.orElseThrow();
  }

  private void stopCopying() {
    copier.ifPresent(Replicator::close);
    copier = Optional.empty();
  }

  private void disconnect() {
    // A method reference would load the client's classes in every member.
    if (etcd.isPresent()) {
      etcd.get().close();
      etcd = Optional.empty();
    }
    Optional<HttpPrimaryClient> open = primary;
    primary = Optional.empty();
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
    thread.interrupt();
  }
}
