package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import sys.storage.raftcluster.api.BackupSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.backup.BackupGauges.Figure;
import sys.storage.raftcluster.operator.report.ClusterEvent;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * Runs drills, in which a pod restores the newest backup as a test. The result is reported in the
 * condition {@code BackupVerified}. The pod is deleted only after the result is recorded, so an
 * operator that is killed earlier can read the result again.
 */
final class RestoreDrills {

  /** The condition of a RaftBackup that a drill has tested. */
  static final String VERIFIED = "Verified";

  private static final String MANAGER = "raftcluster-drills";
  private static final String NOT_TRIED = "NotTried";
  private static final String DAMAGED = "BackupDamaged";
  private static final String FAILED = "DrillFailed";

  /** The condition reasons that a finished drill can have. */
  private static final Set<String> FOUND = Set.of(VERIFIED, DAMAGED, FAILED);

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration LONGEST = Duration.ofHours(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(1);
  private static final Duration REST = Duration.ofMinutes(10);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(30);
  private static final Duration SOON = Duration.ofSeconds(5);

  /**
   * The drill fails after this many failed attempts of its container. With the kubelet's restart
   * back-off, they take about five minutes.
   */
  private static final int TRIES = 6;

  private final BackupPodClient pods;
  private final BackupWrites writes;
  private final Set<String> namespaces;
  private final BiConsumer<RaftCluster, ClusterEvent> events;
  private final BackupGauges figures;
  private final InstantSource clock;

  RestoreDrills(
      BackupPodClient pods,
      BackupWrites writes,
      Set<String> namespaces,
      BiConsumer<RaftCluster, ClusterEvent> events,
      BackupGauges figures,
      InstantSource clock) {
    this.pods = pods;
    this.writes = writes;
    this.namespaces = namespaces;
    this.events = events;
    this.figures = figures;
    this.clock = clock;
  }

  /**
   * Deletes the drill pod and removes the condition, because the cluster no longer wants drills.
   */
  void end(RaftCluster cluster) {
    pod(cluster).ifPresent(pods::delete);
    report(cluster, Optional.empty());
  }

  /**
   * Continues the cluster's drill, or starts one that is due. Idempotent.
   *
   * @param good the successful backups, newest first
   * @return when to reconcile again
   */
  Instant work(RaftCluster cluster, List<RaftBackup> good) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    BackupSpec wanted = cluster.getSpec().backup();
    if (wanted.drill().equals(BackupSpec.NEVER)) {
      end(cluster);
      return now.plus(REST);
    }
    Optional<Schedule> schedule;
    try {
      schedule =
          wanted.drill().isEmpty() ? Optional.empty() : Optional.of(Schedule.ofDrill(wanted));
    } catch (IllegalArgumentException e) {
      report(cluster, condition("False", "DrillRefused", String.valueOf(e.getMessage())));
      return now.plus(REST);
    }
    tellLast(cluster, now);
    Optional<Pod> pod = pod(cluster);
    if (pod.isPresent()) {
      return look(cluster, pod.get(), good, now);
    }
    if (good.isEmpty()) {
      report(cluster, condition("False", "NoBackup", "there is no backup yet"));
      return now.plus(REST);
    }
    Instant due = due(cluster, good, schedule, now);
    figures.set(cluster, Figure.DRILL_DUE, due);
    return due.isAfter(now) ? due : begin(cluster, good.getFirst(), now);
  }

  private void tellLast(RaftCluster cluster, Instant now) {
    LastDrill.of(cluster, now)
        .ifPresent(last -> figures.set(cluster, Figure.NEWEST_DRILL, last.at()));
    before(cluster)
        .filter(it -> FOUND.contains(it.getReason()))
        .ifPresent(
            it ->
                figures.set(
                    cluster.getMetadata().getNamespace(),
                    cluster.getMetadata().getName(),
                    Figure.VERIFIED,
                    it.getStatus().equals("True") ? 1 : 0));
  }

  private Optional<Pod> pod(RaftCluster cluster) {
    return pods.find(cluster.getMetadata().getNamespace(), BackupPods.drillNameFor(cluster));
  }

  private static Instant due(
      RaftCluster cluster, List<RaftBackup> good, Optional<Schedule> schedule, Instant now) {
    Optional<LastDrill> last = LastDrill.of(cluster, now);
    if (last.isEmpty()) {
      Instant first = Instant.parse(good.getLast().progress().completedAt());
      return schedule.flatMap(it -> it.next(first)).orElse(first);
    }
    Optional<Condition> before = before(cluster);
    boolean bad = before.filter(it -> it.getStatus().equals("True")).isEmpty();
    if (bad && !last.get().backup().equals(good.getFirst().getMetadata().getName())) {
      return now; // A newer backup exists and may be good.
    }
    Instant at = last.get().at();
    return before.filter(it -> it.getReason().equals(FAILED)).isPresent()
        ? at.plus(AFTER_FAILURE)
        : schedule.flatMap(it -> it.next(at)).orElse(at.plus(DAY));
  }

  /**
   * Starts a drill unless any cluster is already running one. Drills are not urgent, and the
   * members need the CPU.
   */
  private synchronized Instant begin(RaftCluster cluster, RaftBackup newest, Instant now) {
    if (pods.isDrilling(namespaces)) {
      return now.plus(LOOK_AGAIN);
    }
    pods.create(new BackupPods(cluster, newest.progress().destination()).toTry(newest));
    reportTrying(cluster, newest.getMetadata().getName(), Optional.empty());
    return now.plus(LOOK_AGAIN);
  }

  /** Reports that a drill is running, unless the condition holds the result of an earlier drill. */
  private void reportTrying(RaftCluster cluster, String backup, Optional<String> trouble) {
    if (before(cluster).filter(it -> FOUND.contains(it.getReason())).isEmpty()) {
      String text = "a test restore of " + backup + " is in progress";
      report(
          cluster, condition("False", NOT_TRIED, trouble.map(it -> text + ": " + it).orElse(text)));
    }
  }

  private Instant look(RaftCluster cluster, Pod pod, List<RaftBackup> good, Instant now) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return now.plus(SOON);
    }
    String name =
        Objects.requireNonNullElse(pod.getMetadata().getLabels().get(BackupPods.DRILL), "");
    Optional<RaftBackup> tried =
        good.stream().filter(one -> one.getMetadata().getName().equals(name)).findFirst();
    if (tried.isEmpty()) {
      pods.delete(pod); // The backup was deleted, so a failure would prove nothing.
      return now.plus(SOON);
    }
    PodProgress progress = PodProgress.of(pod);
    Optional<String> words =
        switch (progress) {
          case PodProgress.Done(String message) -> Optional.of(message);
          case PodProgress.Lost(String why) -> Optional.of(why);
          case PodProgress.Trying(var trouble, int _) -> trouble;
        };
    Optional<Condition> end =
        words
            .flatMap(DrillResult::of)
            .map(result -> verified(tried.get(), result, now))
            .or(() -> failed(progress, pod, name, words, now));
    if (end.isEmpty()) {
      reportTrying(cluster, name, words);
      return now.plus(LOOK_AGAIN);
    }
    tell(cluster, end.get());
    report(cluster, end.get());
    writes.annotate(cluster, LastDrill.ANNOTATION, new LastDrill(now, name).toString());
    pods.delete(pod);
    return now.plus(SOON);
  }

  private Condition verified(RaftBackup backup, DrillResult result, Instant now) {
    String name = backup.getMetadata().getName();
    Condition found =
        result.good()
            ? condition(
                "True",
                VERIFIED,
                "%s passed a test restore at %s: %s".formatted(name, now, result.text()))
            : condition(
                "False",
                DAMAGED,
                "%s failed a test restore at %s: %s".formatted(name, now, result.text()));
    writes.condition(
        backup,
        backup.progress().conditions(),
        VERIFIED,
        Optional.of(new ConditionBuilder(found).withType(VERIFIED).build()),
        MANAGER);
    return found;
  }

  /** Returns the condition for a failed drill; empty while another attempt may succeed. */
  private static Optional<Condition> failed(
      PodProgress progress, Pod pod, String name, Optional<String> words, Instant now) {
    boolean late =
        Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(LONGEST).isBefore(now);
    boolean over =
        switch (progress) {
          case PodProgress.Done _, PodProgress.Lost _ -> true;
          case PodProgress.Trying(var _, int failures) -> failures >= TRIES;
        };
    String why =
        words.filter(it -> !it.isEmpty()).orElse("the drill pod left no termination message");
    return late || over
        ? Optional.of(
            condition(
                "False",
                FAILED,
                ("could not determine whether %s can be restored; the operator retries one hour"
                        + " after %s: %s%s")
                    .formatted(
                        name, now, over ? "" : "the drill did not finish within an hour; ", why)))
        : Optional.empty();
  }

  /** Publishes an event only when the result changes, not for every drill with the same result. */
  private void tell(RaftCluster cluster, Condition now) {
    boolean known =
        before(cluster).filter(old -> old.getReason().equals(now.getReason())).isPresent();
    if (!known) {
      events.accept(
          cluster,
          new ClusterEvent(
              now.getStatus().equals("True")
                  ? ClusterEvent.Severity.NORMAL
                  : ClusterEvent.Severity.WARNING,
              now.getStatus().equals("True") ? RaftClusterStatus.BACKUP_VERIFIED : now.getReason(),
              now.getMessage()));
    }
  }

  private static Optional<Condition> before(RaftCluster cluster) {
    return BackupWrites.find(BackupWrites.conditions(cluster), RaftClusterStatus.BACKUP_VERIFIED);
  }

  private void report(RaftCluster cluster, Condition condition) {
    report(cluster, Optional.of(condition));
  }

  private void report(RaftCluster cluster, Optional<Condition> condition) {
    writes.condition(
        cluster,
        BackupWrites.conditions(cluster),
        RaftClusterStatus.BACKUP_VERIFIED,
        condition,
        MANAGER);
  }

  private static Condition condition(String status, String reason, String text) {
    return new ConditionBuilder()
        .withType(RaftClusterStatus.BACKUP_VERIFIED)
        .withStatus(status)
        .withReason(reason)
        .withMessage(text)
        .build();
  }
}
