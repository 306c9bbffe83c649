package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.process.turns.Lane;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.process.watch.Informers;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.process.watch.Watched;
import sys.storage.raftcluster.operator.workload.BackupOwner;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Runs a pod that takes the backup for each RaftBackup. Even if the operator is killed at any
 * point, no backup is taken twice, because the pod has a fixed name and checks whether the store
 * already has its backup.
 */
public final class RaftBackupReconciler implements Reconciler<RaftBackup> {

  /** The controller's name. */
  public static final String NAME = "raftbackup";

  /** The condition that says whether the backup is complete. */
  static final String COMPLETE = "Complete";

  private static final Logger LOG = LoggerFactory.getLogger(RaftBackupReconciler.class);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

  /** A backup that has waited this long for its cluster is checked less often. */
  private static final Duration SOON_OVER = Duration.ofMinutes(5);

  private static final Duration WHILE_PENDING = Duration.ofMinutes(1);
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Ownership.FIELD_MANAGER)
          .withForce(true)
          .build();

  private final KubernetesClient client;
  private final Cached<RaftBackup> backups;
  private final Watched<Pod> watchedPods;
  private final Turns turns;
  private final PodLifecycle pods;
  private final BackupWrites writes;
  private final BiConsumer<HasMetadata, ClusterEvent> events;
  private final InstantSource clock;

  /**
   * Creates the controller.
   *
   * @param watchedPods receives the backup, drill, archive and restore pods
   * @param events publishes Kubernetes events for users
   */
  public RaftBackupReconciler(
      KubernetesClient client,
      Cached<RaftBackup> backups,
      Watched<Pod> watchedPods,
      Turns turns,
      BiConsumer<HasMetadata, ClusterEvent> events,
      InstantSource clock) {
    this.client = client;
    this.backups = backups;
    this.watchedPods = watchedPods;
    this.turns = turns;
    this.pods = new PodLifecycle(client, clock);
    this.writes = new BackupWrites(client, clock);
    this.events = events;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, RaftBackup>> prepareEventSources(
      EventSourceContext<RaftBackup> context) {
    return List.of(
        new InformerEventSource<>(
            Informers.storing(
                InformerEventSourceConfiguration.from(Pod.class, RaftBackup.class)
                    .withLabelSelector(BackupPods.LABEL)
                    .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(RaftBackup.class))
                    .build(),
                watchedPods::newStore),
            context));
  }

  @Override
  public UpdateControl<RaftBackup> reconcile(RaftBackup cached, Context<RaftBackup> context)
      throws InterruptedException {
    UpdateControl<RaftBackup> control = UpdateControl.noUpdate();
    return turns
        .take(
            Lane.BACKUPS,
            cached.getMetadata().getNamespace(),
            WatchedBackups.clusterOf(cached),
            () -> reconcile(cached))
        .flatMap(delay -> delay)
        .map(control::rescheduleAfter)
        .orElse(control);
  }

  /** Runs one pass, and returns the time until the next, or empty if the backup needs none. */
  public Optional<Duration> reconcile(RaftBackup cached) {
    RaftBackup backup = client.resource(cached).get();
    if (backup == null || backup.getMetadata().getDeletionTimestamp() != null) {
      return Optional.empty();
    }
    RaftBackupStatus before = backup.progress();
    // An ended backup may have a new generation, or a status from an earlier release.
    RaftBackupStatus after =
        BackupProgress.addTo(before.ended() ? before : next(backup, before), backup, now());
    if (before.ended() && after.equals(before)) {
      finish(backup);
      return Optional.empty();
    }
    if (!after.equals(before)) {
      Unreadable.why(backup)
          .ifPresent(why -> LOG.warn("{}: {}", backup.getMetadata().getNamespace(), why));
      write(backup, after);
    }
    if (after.ended() || !after.destination().equals(before.destination())) {
      return Optional.of(AT_ONCE);
    }
    boolean waitsLong =
        after.phase() == BackupPhase.PENDING
            && BackupHistory.timeOf(backup).plus(SOON_OVER).isBefore(now());
    return Optional.of(waitsLong ? WHILE_PENDING : LOOK_AGAIN);
  }

  /**
   * A backup with a record gets no further pass, so the pod goes first. If the pod must stay, the
   * result is recorded all the same, with a mark that keeps the passes coming.
   */
  private void finish(RaftBackup backup) {
    boolean removed = false;
    try {
      pods.remove(backup, BackupPods.nameFor(backup));
      removed = true;
    } finally {
      if (removed == WatchedBackups.hasLeftItsPod(backup)) {
        annotate(backup, WatchedBackups.POD_LEFT, Boolean.toString(!removed));
      }
      if (!BackupRecord.read(backup).equals(Optional.of(backup.progress()))) {
        annotate(backup, BackupRecord.ANNOTATION, BackupRecord.textFor(backup));
      }
    }
  }

  private void annotate(RaftBackup backup, String name, String value) {
    try {
      writes.annotate(backup, name, value);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      // The operator may have been updated before its roles. The backup is good all the same.
      LOG.warn("the result of a backup is not recorded in its annotation: {}", ApiErrors.quote(e));
    }
  }

  private RaftBackupStatus next(RaftBackup backup, RaftBackupStatus before) {
    Optional<String> unreadable = Unreadable.why(backup);
    if (unreadable.isPresent()) {
      return failed(before, unreadable.get());
    }
    if (before.conditions().isEmpty()) {
      Optional<RaftBackupStatus> recorded = BackupRecord.read(backup);
      if (recorded.isPresent()) {
        return recorded.get();
      }
      if (BackupRecord.isRestored(backup)) {
        return at(
            before,
            BackupPhase.FAILED,
            BackupReason.NOT_TAKEN_AGAIN,
            "this RaftBackup was restored without its result, and is not taken again. Its file may"
                + " still exist: restore it with restoreFrom.destination and restoreFrom.name");
      }
    }
    String name = backup.getSpec().cluster();
    RaftCluster cluster =
        ByName.get(
                client
                    .resources(RaftCluster.class)
                    .inNamespace(backup.getMetadata().getNamespace()),
                name)
            .orElse(null);
    if (cluster == null) {
      return waiting(backup, BackupReason.NO_CLUSTER, "there is no RaftCluster " + name);
    }
    if (Unreadable.why(cluster).isPresent()) {
      return waiting(backup, BackupReason.NO_CLUSTER, Unreadable.why(cluster).orElseThrow());
    }
    if (cluster.getSpec().replicas() == 0) {
      return waiting(
          backup, BackupReason.HIBERNATED, "spec.replicas of RaftCluster %s is 0".formatted(name));
    }
    DestinationSpec destination =
        Stream.of(
                before.destination(),
                backup.getSpec().destination(),
                cluster.getSpec().backup().destination())
            .filter(DestinationSpec::asked)
            .findFirst()
            .map(it -> it.orKeysOf(cluster.getSpec().backup().destination()))
            .orElse(DestinationSpec.NONE);
    if (!destination.asked()) {
      return waiting(
          backup,
          BackupReason.NO_DESTINATION,
          "no destination: set spec.destination, or spec.backup.destination of RaftCluster %s"
              .formatted(name));
    }
    RaftBackupStatus running =
        before.at(
            BackupPhase.RUNNING,
            destination,
            before.startedAt().isEmpty() ? now().toString() : before.startedAt(),
            conditions(before, "False", BackupReason.RUNNING, "the backup is in progress"));
    // Record the destination before creating the pod. A later pass that finds the pod may have no
    // other way to learn the destination.
    return before.destination().asked() ? run(backup, cluster, running) : running;
  }

  /** Stops the pod, unless it has finished. The deadlines begin again when the wait is over. */
  private RaftBackupStatus waiting(RaftBackup backup, BackupReason reason, String text) {
    RaftBackupStatus before = backup.progress();
    Optional<Pod> pod =
        pods.own(backup, BackupPods.nameFor(backup)).filter(it -> Ownership.isOf(backup, it));
    if (pod.isPresent()) {
      if (pods.judge(pod.get(), PodLimits.BACKUP) instanceof PodOutcome.Done done) {
        return whole(backup, before, done);
      }
      pods.remove(backup, BackupPods.nameFor(backup));
    }
    return before.at(
        BackupPhase.PENDING, before.destination(), "", conditions(before, "False", reason, text));
  }

  private RaftBackupStatus run(RaftBackup backup, RaftCluster cluster, RaftBackupStatus running) {
    DestinationSpec destination = running.destination();
    PodOutcome outcome =
        pods.run(
            new BackupPods(BackupOwner.inherit(client, cluster), destination).toMake(backup),
            PodLimits.BACKUP,
            pod -> BackupPods.isScheduled(backup) ? withRetention(pod, cluster, destination) : pod,
            pod -> writes.annotate(backup, BackupPods.ABANDONED, pod.getMetadata().getUid()));
    // The backup has the deadlines too, because it may have no pod, or one pod after another.
    Duration age = Duration.between(Instant.parse(running.startedAt()), now());
    return switch (outcome) {
      case PodOutcome.Done done -> whole(backup, running, done);
      case PodOutcome.GivenUp it -> failed(running, it.why());
      case PodOutcome.Blocked(BackupReason reason, String why) ->
          PodLimits.BACKUP
              .passed(age, /* running= */ false, 0)
              .map(limit -> failed(running, limit + ": " + why))
              .orElseGet(() -> at(running, BackupPhase.RUNNING, reason, why));
      case PodOutcome.Working(var trouble, var _) ->
          PodLimits.BACKUP
              .passed(age, /* running= */ true, 0)
              .filter(_ -> !isMoving(backup))
              .map(limit -> failed(running, new PodOutcome.GivenUp(limit, trouble).why()))
              .or(() ->
                  trouble.map(
                      why -> at(running, BackupPhase.RUNNING, BackupReason.TRYING_AGAIN, why)))
              .orElse(running);
    };
  }

  private boolean isMoving(RaftBackup backup) {
    return pods.own(backup, BackupPods.nameFor(backup)).filter(PodProgress::isMoving).isPresent();
  }

  private WantedPod withRetention(WantedPod pod, RaftCluster cluster, DestinationSpec destination) {
    BackupHistory history =
        BackupHistory.of(cluster, beside(cluster, cluster.getMetadata().getName()));
    return pod.withRetention(
        history.newestVerified(destination), history.oldestScheduled(destination));
  }

  private Stream<RaftBackup> beside(HasMetadata object, String cluster) {
    return WatchedBackups.of(object, cluster, backups, client);
  }

  private RaftBackupStatus failed(RaftBackupStatus before, String why) {
    return at(before, BackupPhase.FAILED, BackupReason.FAILED, why);
  }

  private RaftBackupStatus at(
      RaftBackupStatus before, BackupPhase phase, BackupReason reason, String text) {
    return before.at(
        phase, before.destination(), before.startedAt(), conditions(before, "False", reason, text));
  }

  private RaftBackupStatus whole(RaftBackup backup, RaftBackupStatus before, PodOutcome.Done done) {
    Optional<BackupResult> parsed = BackupResult.of(done.message());
    if (parsed.isEmpty()) {
      return failed(before, "the backup pod reported no result: " + done.message());
    }
    BackupResult result = parsed.get();
    // The container's end counts, because the operator may read the result much later.
    Instant since = before.startedAt().isEmpty() ? done.at() : Instant.parse(before.startedAt());
    Instant end = done.at().isBefore(since) ? since : done.at();
    String location = before.destination().locationOf(result.name() + ".snapshot");
    var problems = new ArrayList<>(result.problems());
    problems.addAll(forget(backup, result.deleted()));
    String text =
        result.confirmed()
            ? "the backup is complete"
            : "the backup is complete, but no majority confirmed it, so it may lack acknowledged writes";
    if (!problems.isEmpty()) {
      String warning = "retention is incomplete: " + String.join("; ", problems);
      events.accept(
          backup,
          new ClusterEvent(
              ClusterEvent.Severity.WARNING, BackupReason.RETENTION_INCOMPLETE, warning));
      text += "; " + warning;
    }
    LOG.info(
        "{}/{}: {}", backup.getMetadata().getNamespace(), backup.getMetadata().getName(), location);
    return new RaftBackupStatus(
        BackupPhase.SUCCEEDED,
        result.revision(),
        result.sizeBytes(),
        Duration.between(since, end).toSeconds() + "s",
        "sha256:" + result.sha256(),
        location,
        result.name(),
        before.destination(),
        result.member(),
        before.startedAt(),
        end.toString(),
        !result.confirmed(),
        conditions(
            before,
            "True",
            result.confirmed() ? BackupReason.WHOLE : BackupReason.UNCONFIRMED,
            text));
  }

  /**
   * Deletes the scheduled RaftBackups whose files are gone from this backup's destination.
   *
   * @return the deletions that the API server refused
   */
  private List<String> forget(RaftBackup backup, List<String> deleted) {
    if (deleted.isEmpty()) {
      return List.of();
    }
    var problems = new ArrayList<String>();
    List<RaftBackup> gone =
        beside(backup, backup.getSpec().cluster())
            .filter(BackupPods::isScheduled)
            .filter(it -> deleted.contains(it.progress().name()))
            .filter(it -> it.progress().destination().isSamePlace(backup.progress().destination()))
            .toList();
    for (RaftBackup one : gone) {
      try {
        client.resource(one).delete();
      } catch (KubernetesClientException e) {
        ApiErrors.requireAnswer(e);
        problems.add(
            "RaftBackup %s cannot be deleted: %s"
                .formatted(one.getMetadata().getName(), ApiErrors.quote(e)));
      }
    }
    return problems;
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  private List<Condition> conditions(
      RaftBackupStatus before, String status, BackupReason reason, String text) {
    String since =
        before.conditions().stream()
            .filter(old -> old.getType().equals(COMPLETE) && old.getStatus().equals(status))
            .map(Condition::getLastTransitionTime)
            .findFirst()
            .orElseGet(() -> now().toString());
    return List.of(
        new ConditionBuilder()
            .withType(COMPLETE)
            .withStatus(status)
            .withReason(reason.text())
            .withMessage(text)
            .withLastTransitionTime(since)
            .build());
  }

  private void write(RaftBackup read, RaftBackupStatus status) {
    var wanted = new RaftBackup();
    wanted.setMetadata(
        new ObjectMetaBuilder()
            .withName(read.getMetadata().getName())
            .withNamespace(read.getMetadata().getNamespace())
            .withResourceVersion(read.getMetadata().getResourceVersion())
            .build());
    wanted.setStatus(status);
    client.resource(wanted).subresource("status").patch(APPLY);
  }
}
