package sys.storage.raft.server.peers.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.Primary;
import sys.storage.raft.engine.standby.StandbyAdmission;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.standby.StoredPrimaryAccess;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.tls.StandbyClientTls;

/**
 * A member's thread for calls to another cluster. The leader of a standby copies through a {@link
 * PrimaryLink}. After a promotion without a hand-over, every member that has the former primary's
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
  private final ClusterLink toCluster;
  private final EtcdLink toEtcd;
  private final FormerEtcd formerEtcd;
  private String logged = "";

  public StandbyLink(MemberClusterAccess cluster, StandbyFiles files) {
    this.cluster = cluster;
    this.files = files;
    this.formerEtcd = new FormerEtcd(cluster, files);
    this.toCluster = new ClusterLink(cluster);
    this.toEtcd = new EtcdLink(cluster, files);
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

  public Primary primary() {
    return Primary.of(cluster.state().lineage(), access.get());
  }

  private PrimaryLink linkTo(Primary primary) {
    return switch (primary) {
      case Primary.Cluster _ -> toCluster;
      case Primary.Etcd _ -> toEtcd;
    };
  }

  public StandbyStatus status() {
    Lineage lineage = cluster.state().lineage();
    return new StandbyStatus(
        lineage.role().wireName(),
        lineage.standing().version(),
        lineage.epochs().number(),
        access.get().map(PrimaryAccess::version),
        lineage.role().copies() ? linkTo(primary()).status() : Optional.empty(),
        lineage
            .promotion()
            .filter(_ -> lineage.standing().acceptsWrites())
            .map(it -> lineage.etcd().isPresent() ? fromEtcd(it, lineage.etcdFindings()) : it),
        lineage.diverged());
  }

  private StandbyStatus.Promotion fromEtcd(StandbyStatus.Promotion done, EtcdFindings findings) {
    // With this risk, etcd may have acknowledged a deletion after the leader's last look.
    boolean proven = !findings.acceptedRisks().contains(EtcdFindings.Risk.LOST_DELETIONS);
    return new StandbyStatus.Promotion(
        done.revision(),
        done.lossless() && proven,
        done.formerFenced(),
        Optional.of(EtcdRevisions.toEtcd(done.revision())),
        formerEtcd.answersAt());
  }

  /**
   * Stores the primary's endpoints and credentials, or deletes them if {@code next} is empty.
   *
   * @return whether anything changed
   * @throws IllegalArgumentException when the certificates cannot be used, or a new access to etcd
   *     does not work
   * @throws IOException when the data directory cannot be written
   */
  public boolean setAccess(UUID clusterId, Optional<PrimaryAccess> next)
      throws IOException, InterruptedException {
    try {
      if (next.isPresent()) {
        var _ = StandbyClientTls.context(next.get());
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (primary() instanceof Primary.Etcd(var stored) && stored.isPresent()) {
      if (next.isEmpty() && cluster.state().lineage().etcd().isPresent()) {
        files.keepFormerEtcd(clusterId, stored.get());
      } else if (next.filter(PrimaryAccess::leadsToEtcd).isPresent()) {
        toEtcd.tryOut(next.orElseThrow(), stored.get());
      }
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
    if (primary() instanceof Primary.Etcd) {
      return Fencing.objectionToFollowingEtcd(cluster.state());
    }
    try (var other = new HttpPrimaryClient(wanted.get(), Optional.empty())) {
      return Fencing.objectionToFollowing(cluster.state().lineage(), other);
    }
  }

  /**
   * Hands a person's confirmation to the leader's work. Returns false if this member copies
   * nothing.
   */
  public boolean confirm(String code) {
    boolean taken = toEtcd.confirm(code) || toCluster.confirm(code);
    wake.release();
    return taken;
  }

  /** Explains why a switch from etcd must not begin. */
  public Optional<String> objectionToPromotion() {
    return primary() instanceof Primary.Etcd
        ? Fencing.objectionToReplacingEtcd(cluster.state())
        : Optional.empty();
  }

  /**
   * Aborts the call in progress, so that a change of the role, endpoints or credentials takes
   * effect at once.
   */
  public void reconsider() {
    toCluster.reconsider(access.get());
    toEtcd.reconsider(access.get());
    wake.release();
  }

  private void run() {
    try {
      while (true) {
        var _ = wake.tryAcquire(step().toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException e) {
      log.debug("the member is stopping, which ends its calls to other clusters");
    } finally {
      toCluster.close();
      toEtcd.close();
    }
  }

  private Duration step() throws InterruptedException {
    Optional<CoreStatus> core = cluster.node().member().map(RaftMember::status);
    var _ = core.map(admission::observe);
    Lineage lineage = cluster.state().lineage();
    try {
      if (lineage.role().copies() && core.filter(it -> it.role() == Role.LEADER).isPresent()) {
        return copy();
      }
      toEtcd.close();
      if (lineage.standing().acceptsWrites() && lineage.etcd().isPresent() && core.isPresent()) {
        formerEtcd.look(lineage.etcd().get(), access.get().filter(PrimaryAccess::leadsToEtcd));
      }
      if (lineage.mustFenceFormer()
          && primary() instanceof Primary.Cluster(var former)
          && former.isPresent()) {
        toCluster.fence(former.get());
        log.info("the former primary accepts no more writes");
      } else {
        toCluster.close();
      }
    } catch (IOException e) {
      logOnce("fencing", "the former primary is not fenced yet: " + e.getMessage());
    }
    return lineage.role().copies() ? LOOK_AS_STANDBY : LOOK;
  }

  private Duration copy() throws IOException, InterruptedException {
    Primary primary = primary();
    PrimaryLink running = linkTo(primary);
    Stream.of(toCluster, toEtcd).filter(it -> !it.equals(running)).forEach(PrimaryLink::close);
    Duration pause = running.copy(primary.access(), access.promotionMode());
    Lineage lineage = cluster.state().lineage();
    if (lineage.role().copies()) {
      StandbyStatus.Copying status = running.status().orElseThrow();
      logOnce(
          status.state() + status.etcd().map(StandbyStatus.EtcdSwitch::step).orElse(""),
          "standby: " + status.message());
    } else {
      log.info("this cluster is now the primary of epoch {}", lineage.epochs().number());
    }
    return pause;
  }

  private void logOnce(String condition, String message) {
    if (!condition.equals(logged)) {
      logged = condition;
      log.info("{}", message);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
