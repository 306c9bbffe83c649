package sys.storage.raftcluster.operator.pass.loop;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.DesiredState;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.plan.Planner;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.report.ActionDescriptions;
import sys.storage.raftcluster.operator.pass.report.ClusterEvents;
import sys.storage.raftcluster.operator.pass.report.PassResult;
import sys.storage.raftcluster.operator.pass.report.ReconcileErrorStatus;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/**
 * Runs one pass: observe, plan, act, report. No state is kept between passes, so the operator may
 * be killed at any point. Passes of one cluster run one at a time. Passes of different clusters run
 * in parallel.
 */
public final class Reconciliation {

  private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

  private final NodeObserver observer;
  private final ActionExecutor executor;
  private final KubernetesWrites kubernetes;
  private final Clock clock;
  private final Supplier<UUID> identities;
  private final MemberReports reports = new MemberReports();

  /**
   * Creates the reconciliation.
   *
   * @param identities generates the ID of a new Raft cluster
   */
  public Reconciliation(
      NodeObserver observer,
      ActionExecutor executor,
      KubernetesWrites kubernetes,
      Clock clock,
      Supplier<UUID> identities) {
    this.observer = observer;
    this.executor = executor;
    this.kubernetes = kubernetes;
    this.clock = clock;
    this.identities = identities;
  }

  /** What the members said in the latest passes. No decision rests on it. */
  public MemberReports reports() {
    return reports;
  }

  /**
   * Decides on one action, carries it out and reports the outcome.
   *
   * @param cluster the resource as freshly read from the API server, not from a cache
   */
  public PassResult pass(RaftCluster cluster, KubernetesObjects objects)
      throws InterruptedException {
    ReportInputs intention = decide(cluster, objects);
    Action action = intention.action();
    RaftCluster announced = announce(intention);
    log(intention);
    Outcome outcome = executor.execute(announced, intention.seen().workload(), action);
    ReportInputs end = intention.with(outcome).with(announced);
    if (action instanceof Action.Annotate && outcome instanceof Outcome.Done) {
      ClusterEvents.ofAnnotation(end).forEach(notice -> kubernetes.publish(announced, notice));
    } else if (!(outcome instanceof Outcome.Pending)) {
      report(end);
    }
    return passed(cluster, action, outcome);
  }

  /**
   * Checks a cluster without acting.
   *
   * @param cluster the cached resource; the objects are cached too
   * @return the result if there is nothing to do or report; otherwise empty, and {@link #pass} must
   *     decide on fresh reads
   */
  public Optional<PassResult> atRest(RaftCluster cluster, KubernetesObjects objects)
      throws InterruptedException {
    if (!mayRest(cluster)) {
      return Optional.empty(); // A full pass follows, so do not observe twice.
    }
    RaftClusterStatus status = statusOf(cluster);
    ReportInputs found = decide(cluster, objects);
    return Optional.of(found)
        .filter(it -> isRest(it.action()))
        .filter(it -> StatusReport.of(it).equals(status))
        .map(it -> passed(cluster, it.action(), it.outcome()));
  }

  static boolean mayRest(RaftCluster cluster) {
    RaftClusterStatus status = statusOf(cluster);
    // The user of a standby that does not copy may be correcting its Secret, which is not watched.
    return (status.phase() == Phase.READY || status.phase() == Phase.HIBERNATED)
        && status.observedGeneration() == cluster.getMetadata().getGeneration()
        && !(StatusReader.isNotReplicating(status) && cluster.getSpec().replicaOf().asked());
  }

  /**
   * Checks a cluster with one call, after {@link #atRest} has found nothing to do.
   *
   * @return whether the leader says the same as it did then
   */
  boolean isUnchanged(RaftCluster cluster) {
    Optional<Observation> seen = reports.latest(cluster).flatMap(MemberReports.Answers::seen);
    Optional<NodeStatus> before = seen.flatMap(it -> it.leader().asOptional());
    Instant askedAt = clock.instant();
    if (before.isEmpty()) {
      reports.saw(cluster, new MemberReports.Answers(askedAt, List.of(), seen));
      return seen.filter(it -> it.pods().isEmpty()).isPresent();
    }
    Optional<NodeStatus> leader =
        observer
            .askAgain(seen.orElseThrow(), before.get())
            .asOptional()
            .filter(now -> Rest.saysTheSame(now, before.get(), statusOf(cluster)));
    leader.ifPresent(
        it -> reports.saw(cluster, new MemberReports.Answers(askedAt, List.of(it), seen)));
    return leader.isPresent();
  }

  UndoBeforeDeletion undoBeforeDeletion() {
    return new UndoBeforeDeletion(observer, executor, kubernetes, clock);
  }

  private PassResult passed(RaftCluster cluster, Action action, Outcome outcome) {
    Duration underWay =
        StatusReader.progressingSince(statusOf(cluster))
            .map(since -> Duration.between(since, clock.instant()))
            .orElse(Duration.ZERO);
    return new PassResult(action, outcome, RequeueDelay.after(action, outcome, underWay));
  }

  /**
   * Records in the status why a pass failed, unless the status already says so. The rest of the
   * status is left as it is, and each condition keeps the generation that it describes.
   */
  public void reportFailure(RaftCluster cluster, RuntimeException failure) {
    RaftClusterStatus before = statusOf(cluster);
    RaftClusterStatus after =
        ReconcileErrorStatus.of(
            before, cluster.getMetadata().getGeneration(), failure, clock.instant());
    if (after.equals(before)) {
      return;
    }
    if (failure instanceof Unreadable) {
      LOG.warn("{}: {}", name(cluster), failure.getMessage());
    }
    try {
      kubernetes.writeStatus(cluster, after);
    } catch (KubernetesClientException e) {
      LOG.debug("{}: the status could not be written either: {}", name(cluster), e.getMessage());
    }
  }

  private static boolean isRest(Action action) {
    return switch (action) {
      case Action.Settled _ -> true;
      case Action.Hold(HoldReason reason, String _, var _) -> reason.isRest();
      case Action _ -> false;
    };
  }

  private ReportInputs decide(RaftCluster cluster, KubernetesObjects objects)
      throws InterruptedException {
    DesiredState desired = SpecReader.of(cluster);
    Instant askedAt = clock.instant();
    Observation seen = observer.observe(StatusReader.of(statusOf(cluster)), objects);
    reports.saw(
        cluster,
        new MemberReports.Answers(
            askedAt, seen.answering().toList(), Optional.of(seen.withoutTopology())));
    Action action = Planner.plan(desired, seen, clock.instant());
    return new ReportInputs(
        cluster, desired, seen, action, new Outcome.Pending(), identities.get(), clock.instant());
  }

  static RaftClusterStatus statusOf(RaftCluster cluster) {
    return cluster.getStatus() == null ? RaftClusterStatus.EMPTY : cluster.getStatus();
  }

  /**
   * Records a new step, or the start of a change, in the status before acting. Watchers then see
   * every step, and the record survives if the operator dies during the step.
   */
  private RaftCluster announce(ReportInputs intention) {
    boolean reportFirst =
        switch (intention.action()) {
          case Action.Settled _, Action.Hold _, Action.RecordClusterId _ -> true;
          case Action action ->
              action.startsChange()
                  || action
                      .step()
                      .filter(step -> step != intention.seen().recorded().shownStep())
                      .isPresent();
        };
    return reportFirst ? report(intention) : intention.cluster();
  }

  private RaftCluster report(ReportInputs it) {
    RaftCluster cluster = it.cluster();
    RaftClusterStatus before = statusOf(cluster);
    RaftClusterStatus after = StatusReport.of(it);
    RaftCluster now = after.equals(before) ? cluster : kubernetes.writeStatus(cluster, after);
    ClusterEvents.of(it, after).forEach(notice -> kubernetes.publish(now, notice));
    if (!after.equals(before)
        && it.outcome() instanceof Outcome.Failed(Reason reason, String why)) {
      LOG.warn("{}: {}: {}", name(cluster), reason.text(), why);
    }
    return now;
  }

  private static void log(ReportInputs it) {
    boolean repeated =
        ClusterEvents.isKnown(it)
            || (it.action().step().isPresent()
                && it.action().step().get() != ReconfigStep.ADD_LEARNER
                && it.action().step().get() == it.seen().recorded().shownStep());
    switch (it.action()) {
      case Action.Settled _, Action.Hold _ -> {}
      case Action.UnsafePeers _, Action.UnsafeConfiguration _ ->
          LOG.warn("{}: {}", name(it.cluster()), ActionDescriptions.text(it.action()));
      case Action action when repeated ->
          LOG.debug(
              "{}: {}: {}",
              name(it.cluster()),
              ActionDescriptions.reason(action).text(),
              ActionDescriptions.text(action));
      case Action action ->
          LOG.info(
              "{}: {}: {}",
              name(it.cluster()),
              ActionDescriptions.reason(action).text(),
              ActionDescriptions.text(action));
    }
  }

  private static String name(RaftCluster cluster) {
    return cluster.getMetadata().getNamespace() + "/" + cluster.getMetadata().getName();
  }
}
