package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges.Figure;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Runs drills, in which a pod restores the newest backup as a test. The result is reported in the
 * condition {@code BackupVerified}. The pod is deleted only after the result is recorded, so an
 * operator that is killed earlier can read the result again.
 */
final class RestoreDrills {

  /** The condition of a RaftBackup that a drill has tested. */
  static final String VERIFIED = "Verified";

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(1);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(30);

  /** How long a result counts after the next drill was due, as in the alert. */
  private static final Duration OVERDUE_AFTER = Duration.ofHours(6);

  private final PodLifecycle pods;
  private final BackupWrites writes;
  private final DrillSlots slots;
  private final BiConsumer<HasMetadata, ClusterEvent> events;
  private final ClusterGauges figures;
  private final InstantSource clock;

  RestoreDrills(
      PodLifecycle pods,
      BackupWrites writes,
      DrillSlots slots,
      BiConsumer<HasMetadata, ClusterEvent> events,
      ClusterGauges figures,
      InstantSource clock) {
    this.pods = pods;
    this.writes = writes;
    this.slots = slots;
    this.events = events;
    this.figures = figures;
    this.clock = clock;
  }

  static boolean areWanted(RaftCluster cluster) {
    BackupSpec backup = cluster.getSpec().backup();
    return backup.destination().asked() && !backup.drill().equals(BackupSpec.NEVER);
  }

  /**
   * Continues the cluster's drill, or starts one that is due. Idempotent.
   *
   * @return when to reconcile again
   */
  Optional<Instant> work(RaftCluster cluster, BackupHistory history) {
    if (!areWanted(cluster)) {
      writes.withdraw(cluster, ClusterCondition.VERIFIED);
      return rest(cluster);
    }
    BackupSpec wanted = cluster.getSpec().backup();
    Optional<Schedule> schedule;
    try {
      schedule =
          wanted.drill().isEmpty() ? Optional.empty() : Optional.of(Schedule.ofDrill(wanted));
    } catch (IllegalArgumentException e) {
      report(cluster, Finding.no(BackupReason.DRILL_REFUSED, String.valueOf(e.getMessage())));
      return rest(cluster);
    }
    List<RaftBackup> good = history.good();
    if (good.isEmpty()) {
      report(cluster, Finding.no(BackupReason.NO_BACKUP, "there is no backup yet"));
      return rest(cluster);
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Optional<LastDrill> last = LastDrill.of(cluster, history, now);
    last.ifPresentOrElse(it -> measure(cluster, it), () -> forgetLast(cluster));
    Instant due = due(last, good, schedule, now);
    figures.set(cluster, Figure.DRILL_DUE, due);
    if (due.isAfter(now)) {
      report(cluster, standing(last, due, "the first test restore is due at " + due, now));
      pods.remove(cluster, BackupPods.drillNameFor(cluster));
      return Optional.of(due);
    }
    drill(cluster, history, last, due, now);
    return Optional.of(now.plus(LOOK_AGAIN));
  }

  private Optional<Instant> rest(RaftCluster cluster) {
    forgetLast(cluster);
    figures.remove(cluster, Figure.DRILL_DUE);
    pods.remove(cluster, BackupPods.drillNameFor(cluster));
    return Optional.empty();
  }

  private void measure(RaftCluster cluster, LastDrill last) {
    figures.set(cluster, Figure.NEWEST_DRILL, last.at());
    figures.set(cluster, Figure.VERIFIED, last.result().holds());
  }

  private void forgetLast(RaftCluster cluster) {
    figures.remove(cluster, Figure.NEWEST_DRILL);
    figures.remove(cluster, Figure.VERIFIED);
  }

  private static Instant due(
      Optional<LastDrill> last, List<RaftBackup> good, Optional<Schedule> schedule, Instant now) {
    if (last.isEmpty()) {
      Instant first = BackupHistory.timeOf(good.getLast());
      return schedule.flatMap(it -> it.next(first)).orElse(first);
    }
    Finding result = last.get().result();
    if (!result.holds() && !last.get().backup().equals(good.getFirst().getMetadata().getName())) {
      return now; // A newer backup exists and may be good.
    }
    Instant at = last.get().at();
    return result.reason().equals(BackupReason.DRILL_FAILED)
        ? at.plus(AFTER_FAILURE)
        : schedule.flatMap(it -> it.next(at)).orElse(at.plus(DAY));
  }

  /**
   * Returns the condition while there is no new result.
   *
   * @param state what the next drill is doing
   */
  private static Finding standing(
      Optional<LastDrill> last, Instant due, String state, Instant now) {
    if (last.isEmpty()) {
      return Finding.no(BackupReason.NOT_TRIED, state);
    }
    return last.get().result().holds() && due.plus(OVERDUE_AFTER).isBefore(now)
        ? Finding.no(BackupReason.DRILL_OVERDUE, "a drill was due at %s: %s".formatted(due, state))
        : last.get().result();
  }

  private void drill(
      RaftCluster cluster,
      BackupHistory history,
      Optional<LastDrill> last,
      Instant due,
      Instant now) {
    String podName = BackupPods.drillNameFor(cluster);
    if (!pods.mayExist(cluster, podName) && !slots.take(cluster, now)) {
      reportWait(cluster, history.good().getFirst(), last, due, now);
      return;
    }
    Optional<Pod> pod = pods.own(cluster, podName);
    Optional<String> label = pod.map(it -> it.getMetadata().getLabels().get(BackupPods.DRILL));
    Optional<RaftBackup> begun =
        history.good().stream()
            .filter(it -> label.equals(Optional.of(it.getMetadata().getName())))
            .findFirst();
    RaftBackup backup = begun.orElse(history.good().getFirst());
    String name = backup.getMetadata().getName();
    // The log after the backup may be encrypted with a later key.
    DestinationSpec destination =
        backup.progress().destination().withKeysOf(cluster.getSpec().backup().destination());
    WantedPod wanted = new BackupPods(cluster, destination).toTry(backup);
    Optional<PodOutcome> outcome;
    if (pod.isEmpty()
        || pod.get().isMarkedForDeletion()
        || (begun.isPresent() && isNew(pod.get(), last))) {
      outcome = Optional.of(pods.run(wanted, PodLimits.DRILL));
    } else {
      // The pod's result is recorded already, or its backup is gone and a failure proves nothing.
      pods.remove(cluster, wanted.name());
      outcome = Optional.empty();
    }
    if (outcome.isEmpty()) {
      reportWait(cluster, backup, last, due, now);
      return;
    }
    Consumer<Finding> end =
        it -> end(cluster, backup, last, new LastDrill(now, name, history.folder(), it));
    switch (outcome.get()) {
      case PodOutcome.Blocked(BackupReason reason, String why) -> {
        slots.release(cluster);
        report(cluster, Finding.no(reason, why));
      }
      case PodOutcome.Done(String words, Instant _) ->
          end.accept(
              result(name, words, now)
                  .orElseGet(
                      () -> failed(name, "the drill pod reported no result: " + words, now)));
      case PodOutcome.GivenUp it ->
          end.accept(
              it.trouble()
                  .flatMap(words -> result(name, words, now))
                  .orElseGet(() -> failed(name, it.why(), now)));
      case PodOutcome.Working(var trouble, var _) -> {
        String state =
            "a test restore of %s is in progress%s"
                .formatted(name, trouble.map(it -> ": " + it).orElse(""));
        // A container that finds a damaged backup exits with an error, and is restarted.
        trouble
            .flatMap(words -> result(name, words, now))
            .ifPresentOrElse(end, () -> report(cluster, standing(last, due, state, now)));
      }
    }
  }

  /** Whether the pod was created after the last result was recorded. */
  private static boolean isNew(Pod pod, Optional<LastDrill> last) {
    return last.map(LastDrill::at)
        .filter(Instant.parse(pod.getMetadata().getCreationTimestamp())::isBefore)
        .isEmpty();
  }

  private void reportWait(
      RaftCluster cluster, RaftBackup backup, Optional<LastDrill> last, Instant due, Instant now) {
    String name = backup.getMetadata().getName();
    String state = "a test restore of %s waits for another drill to end".formatted(name);
    report(cluster, standing(last, due, state, now));
  }

  private void end(
      RaftCluster cluster, RaftBackup backup, Optional<LastDrill> before, LastDrill drill) {
    Finding result = drill.result();
    if (!result.reason().equals(BackupReason.DRILL_FAILED)) {
      writes.condition(
          backup,
          backup.progress().conditions(),
          result.as(VERIFIED),
          ClusterCondition.VERIFIED.manager);
    }
    // An event tells only of a change, not of every drill with the same result.
    if (before.filter(it -> it.result().reason().equals(result.reason())).isEmpty()) {
      events.accept(
          cluster, result.asEvent(result.holds() ? BackupReason.BACKUP_VERIFIED : result.reason()));
    }
    writes.annotate(cluster, LastDrill.ANNOTATION, drill.toString());
    slots.release(cluster);
    measure(cluster, drill);
    report(cluster, result);
    pods.remove(cluster, BackupPods.drillNameFor(cluster));
  }

  private static Optional<Finding> result(String backup, String words, Instant now) {
    return DrillResult.of(words)
        .map(it ->
            it.good()
                ? Finding.yes(
                    BackupReason.VERIFIED,
                    "%s passed a test restore at %s: %s".formatted(backup, now, it.text()))
                : Finding.no(
                    BackupReason.BACKUP_DAMAGED,
                    "%s failed a test restore at %s: %s".formatted(backup, now, it.text())));
  }

  private static Finding failed(String backup, String why, Instant now) {
    return Finding.no(
        BackupReason.DRILL_FAILED,
        "could not determine whether %s can be restored; the operator retries one hour after %s: %s"
            .formatted(backup, now, why));
  }

  private void report(RaftCluster cluster, Finding finding) {
    writes.report(cluster, ClusterCondition.VERIFIED, finding);
  }
}
