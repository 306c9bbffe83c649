package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.PromotionAttempt;
import sys.storage.raft.engine.standby.ReplicationLag;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;

/**
 * The work of a standby's leader if the primary is an etcd: it follows that etcd, and carries out
 * or undoes a switch. A new leader continues from the replicated state and etcd's alarms.
 *
 * <p>One thread calls {@link #step}. Any thread may read the status.
 */
public final class EtcdReplicator implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EtcdReplicator.class);

  /** Lets revisions accumulate into larger batches. */
  private static final Duration BUSY = Duration.ofMillis(50);

  private static final Duration IDLE = Duration.ofMillis(200);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** The interval for what a watch does not report: leases, users and alarms. */
  private static final Duration POLL = Duration.ofSeconds(1);

  private static final int REFRESHED_LEASES = 16;

  private final LocalClusterAccess cluster;
  private final ReadableState state;
  private final ReplicationLag lag = new ReplicationLag();
  private final EtcdLoader loader;
  private final EtcdCopier copier;
  private final SwitchAlarms alarms;
  private final HistoryGuard history;
  private final RepeatedCheck check;
  private final Confirmations confirmations = new Confirmations();
  private SwitchPreparation preparation;
  private volatile long roleVersion = -1;
  private long nextPollNanos;
  private long nextSweepNanos;
  private OptionalLong failingSinceNanos = OptionalLong.empty();
  private volatile Optional<EtcdHandOver> handOver = Optional.empty();
  private volatile Report report = new Report(Copying.DISCONNECTED, "connecting to etcd");

  private record Report(String state, String message, Optional<String> code) {
    Report(String state, String message) {
      this(state, message, Optional.empty());
    }

    /**
     * Returns the report for a new role, so that the request to stop etcd ends with its attempt.
     */
    Report afterRoleChange() {
      return state.equals(Copying.FOLLOWING) ? new Report(state, "checking etcd's alarms") : this;
    }
  }

  public EtcdReplicator(LocalClusterAccess cluster, EtcdSnapshots snapshots) {
    this.cluster = cluster;
    this.state = cluster.state();
    this.alarms = new SwitchAlarms(cluster);
    this.history = new HistoryGuard(cluster, confirmations);
    this.check = new RepeatedCheck(cluster, confirmations);
    this.loader =
        new EtcdLoader(
            cluster,
            new GuardedSnapshots(cluster, snapshots, history, alarms),
            text -> report = new Report(Copying.LOADING, text));
    this.copier = new EtcdCopier(cluster, loader, history, lag);
    this.preparation = new SwitchPreparation(cluster, loader);
  }

  /** Hands a person's confirmation to the next step. Any thread may call this. */
  public void confirm(String code) {
    confirmations.receive(code);
  }

  public Copying status() {
    long reportedVersion = roleVersion;
    Report latest = report;
    Optional<EtcdHandOver> current = handOver;
    Lineage lineage = state.lineage();
    Report last =
        lineage.standing().version() == reportedVersion ? latest : latest.afterRoleChange();
    long recorded = lineage.position().map(ReplicationPosition::currentAtMillis).orElse(0L);
    String step = switchStep(lineage, last, current.filter(it -> it.isOf(lineage)));
    // An earlier pass is no evidence while the copy fails.
    Optional<EtcdCheckResult> checked =
        check
            .latest()
            .filter(it ->
                last.state.equals(Copying.FOLLOWING)
                    || (last.state.equals(Copying.REFUSED) && !it.passed()));
    Optional<String> code =
        step.equals(EtcdSwitch.AWAITING_SHUTDOWN)
            ? Optional.of(EtcdHandOver.shutdownCode(cluster.id(), lineage.standing().version()))
            : last.code.or(() -> checked.flatMap(EtcdCheckResult::riskCode));
    return new Copying(
        last.state,
        last.message,
        lag.millis(recorded, TimeUnit.NANOSECONDS.toMillis(cluster.wallNanos())),
        lag.revisions(state.revision()),
        Optional.of(
            new EtcdSwitch(
                step,
                alarms.writesStopped() || step.equals(EtcdSwitch.AWAITING_SHUTDOWN),
                checked,
                code.map(it -> new StandbyStatus.Confirmation(it, confirmations.has(it))))),
        Optional.empty());
  }

  private String switchStep(Lineage lineage, Report last, Optional<EtcdHandOver> current) {
    if (lineage.role() == ClusterRole.STANDBY) {
      boolean checksAccounts =
          lineage.etcdFindings().accountsGuarded() && !last.state.equals(Copying.REFUSED);
      return SwitchAlarms.mayExist(lineage)
              && (checksAccounts || !alarms.areGoneAt(lineage.standing().version()))
          ? EtcdSwitch.UNDOING
          : EtcdSwitch.NONE;
    }
    // The take-over may have been executed since the caller read the role.
    if (!lineage.role().copies()
        || (lineage.isSealed() && current.filter(EtcdHandOver::hasObjection).isEmpty())) {
      return EtcdSwitch.AWAITING_SHUTDOWN;
    }
    return current.isPresent() ? EtcdSwitch.STOPPING_WRITES : EtcdSwitch.COMPARING;
  }

  /**
   * Makes a few calls to etcd, and proposes what their answers require.
   *
   * @param etcd empty if this member does not have etcd's endpoints and credentials
   * @param forced whether a switch may end while etcd answers, and even without etcd's last writes
   * @return how long to wait before the next step
   */
  public Duration step(Optional<EtcdClient> etcd, boolean forced) throws InterruptedException {
    Lineage lineage = state.lineage();
    if (!lineage.role().copies()) {
      return IDLE;
    }
    if (lineage.standing().version() != roleVersion) {
      enter(lineage.standing().version());
    }
    if (etcd.isEmpty()) {
      report =
          new Report(
              Copying.DISCONNECTED,
              "the leader has no access to etcd. " + Remedy.FOLLOW_ETCD.text());
      return RETRY;
    }
    try {
      Duration pause = work(etcd.get(), lineage, forced);
      failingSinceNanos = OptionalLong.empty();
      return pause;
    } catch (IOException e) {
      fail(e);
      boolean switching = lineage.role() == ClusterRole.PROMOTING;
      // Force does not accept a risk, and going on without the alarm would lose writes for no need.
      boolean awaitsAcceptance =
          report.code.isPresent()
              && report.code.equals(check.latest().flatMap(EtcdCheckResult::riskCode));
      if (awaitsAcceptance) {
        failingSinceNanos = OptionalLong.empty();
      } else if (switching && forced && !lineage.isSealed() && hasFailedForLong()) {
        overrule(etcd.get());
      }
      return (switching && report.code.isEmpty()) || alarms.writesStopped() ? IDLE : RETRY;
    }
  }

  private void enter(long version) {
    report = report.afterRoleChange();
    roleVersion = version;
    handOver = Optional.empty();
    preparation.close();
    check.reset();
    preparation = new SwitchPreparation(cluster, loader);
    nextPollNanos = cluster.nanos();
    nextSweepNanos = nextPollNanos;
    failingSinceNanos = OptionalLong.empty();
  }

  private void fail(IOException failure) {
    boolean needsPerson =
        failure instanceof CopyRefused
            || failure instanceof DataTooLarge
            || failure instanceof PrimaryClient.LoginRefused;
    report =
        new Report(
            needsPerson ? Copying.REFUSED : Copying.DISCONNECTED,
            String.valueOf(failure.getMessage()),
            failure instanceof CopyRefused refused ? refused.code() : Optional.empty());
    if (!needsPerson) {
      check.expire();
    }
    failingSinceNanos = OptionalLong.of(failingSinceNanos.orElseGet(cluster::nanos));
    copier.close();
  }

  private boolean hasFailedForLong() {
    return cluster.nanos() - failingSinceNanos.orElseThrow() > PromotionAttempt.PATIENCE_NANOS;
  }

  private Duration work(EtcdClient etcd, Lineage lineage, boolean forced)
      throws IOException, InterruptedException {
    if (handOver.isEmpty() && (lineage.isSealed() || findsOwnAlarm(etcd, lineage))) {
      beginHandOver();
    }
    if (handOver.isPresent()) {
      return handOver.orElseThrow().step(etcd, forced);
    }
    if (!state.lineage().etcdFindings().allowsSnapshot()) {
      return releaseCopy(etcd);
    }
    if (loader.isLoading()) {
      loader.advance();
      return Duration.ZERO;
    }
    EtcdClient.Head head = copier.head(etcd);
    if (loader.reason().isPresent()) {
      return beginLoad(etcd, head);
    }
    boolean idle = copier.revision() >= head.revision();
    boolean caughtUp = copier.copyTowards(etcd, head.revision());
    if (cluster.nanos() - nextPollNanos >= 0) {
      poll(etcd);
    }
    if (loader.reason().isPresent()) {
      return Duration.ZERO;
    }
    if (lineage.role() == ClusterRole.PROMOTING) {
      return prepare(etcd, caughtUp);
    }
    var _ = check.refresh(etcd, false);
    reportProgress("copying the revisions of the etcd cluster %x".formatted(head.clusterId()));
    if (!caughtUp) {
      return Duration.ZERO;
    }
    return idle ? IDLE : BUSY;
  }

  /**
   * Removes the alarms of ended attempts, and returns whether an earlier leader has raised that of
   * the current one. It keeps looking, because a delayed call can raise an alarm after an undo.
   */
  private boolean findsOwnAlarm(EtcdClient etcd, Lineage lineage)
      throws IOException, InterruptedException {
    if (!SwitchAlarms.mayExist(lineage) || cluster.nanos() - nextSweepNanos < 0) {
      return false;
    }
    boolean raised = copier.isSource(etcd.head()) && alarms.sweep(etcd, roleVersion).raised();
    nextSweepNanos = cluster.nanos() + POLL.toNanos();
    return raised && lineage.role() == ClusterRole.PROMOTING;
  }

  /** Ends what keeps the copy as it is, or throws the question that a person must answer first. */
  private Duration releaseCopy(EtcdClient etcd) throws IOException, InterruptedException {
    loader.close();
    history.requireNoHold();
    var _ = copier.head(etcd);
    if (state.lineage().etcdFindings().accountsGuarded()) {
      new AccountGuard(cluster, alarms, confirmations).lift(etcd, roleVersion);
    }
    nextSweepNanos = cluster.nanos();
    nextPollNanos = nextSweepNanos;
    return Duration.ZERO;
  }

  private Duration beginLoad(EtcdClient etcd, EtcdClient.Head head)
      throws IOException, InterruptedException {
    copier.close();
    preparation.restart();
    check.expire();
    nextPollNanos = cluster.nanos();
    return loader.begin(etcd, head.clusterId());
  }

  private void poll(EtcdClient etcd) throws IOException, InterruptedException {
    history.checkLog(etcd);
    if (copier.checkUsers(etcd)) {
      var _ = copier.copyLeases(etcd, REFRESHED_LEASES);
    }
    nextPollNanos = cluster.nanos() + POLL.toNanos();
  }

  private Duration prepare(EtcdClient etcd, boolean caughtUp)
      throws IOException, InterruptedException {
    RepeatedCheck.requirePassed(check.refresh(etcd, true));
    if (caughtUp && preparation.foundEqual()) {
      beginHandOver();
      return Duration.ZERO;
    }
    Duration pause = preparation.compare(etcd);
    reportProgress(preparation.progress());
    return caughtUp ? pause : Duration.ZERO;
  }

  private void beginHandOver() {
    loader.close();
    preparation.close();
    handOver =
        Optional.of(
            new EtcdHandOver(
                new EtcdMoveParts(cluster, copier, loader, history, alarms, check, confirmations),
                roleVersion,
                this::reportProgress));
  }

  private void reportProgress(String message) {
    report = new Report(Copying.FOLLOWING, message);
  }

  /**
   * Takes over with what has been copied. If etcd passes the check, its writes are stopped first.
   */
  private void overrule(EtcdClient etcd) throws InterruptedException {
    Optional<String> objection = Fencing.objectionToReplacingEtcd(state);
    if (objection.isPresent()) {
      report =
          new Report(Copying.REFUSED, objection.get() + ". The copy fails: " + report.message());
      return;
    }
    try {
      history.requireNoHold();
      var _ = check.require(etcd);
      alarms.raise(etcd, roleVersion);
    } catch (IOException e) {
      log.warn(
          "etcd may still accept writes, so keep all clients away from it: {}", e.getMessage());
    }
    try {
      // etcd knows no hand-over, so nothing is left to be fenced.
      new PromotionAttempt(cluster, roleVersion).complete(false);
    } catch (IOException e) {
      fail(e);
    }
  }

  @Override
  public void close() {
    loader.close();
    copier.close();
    preparation.close();
  }
}
