package sys.storage.raftcluster.operator.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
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
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.Ownership;

/**
 * Runs a pod that takes the backup for each RaftBackup. Even if the operator is killed at any
 * point, no backup is taken twice, because the pod has a fixed name and checks whether the store
 * already has its backup.
 */
public final class RaftBackupReconciler implements Reconciler<RaftBackup> {

  /** The controller's name. */
  public static final String NAME = "raftbackup";

  /** The only condition that this controller sets: whether the backup is complete. */
  static final String COMPLETE = "Complete";

  private static final Logger LOG = LoggerFactory.getLogger(RaftBackupReconciler.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  /**
   * The backup fails after this many failed attempts of its container. With the kubelet's restart
   * back-off, they take about five minutes.
   */
  private static final int TRIES = 6;

  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Ownership.FIELD_MANAGER)
          .withForce(true)
          .build();

  private final KubernetesClient client;
  private final BackupPodClient pods;
  private final InstantSource clock;

  public RaftBackupReconciler(KubernetesClient client, InstantSource clock) {
    this.client = client;
    this.pods = new BackupPodClient(client);
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, RaftBackup>> prepareEventSources(
      EventSourceContext<RaftBackup> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(Pod.class, RaftBackup.class)
                .withLabelSelector(BackupPods.LABEL)
                .withSecondaryToPrimaryMapper(Mappers.fromOwnerReferences(RaftBackup.class))
                .build(),
            context));
  }

  @Override
  public UpdateControl<RaftBackup> reconcile(RaftBackup cached, Context<RaftBackup> context) {
    RaftBackup backup = client.resource(cached).get();
    if (backup == null || backup.getMetadata().getDeletionTimestamp() != null) {
      return UpdateControl.noUpdate();
    }
    RaftBackupStatus before = backup.progress();
    if (before.ended()) {
      pod(backup).ifPresent(pods::delete);
      return UpdateControl.noUpdate();
    }
    RaftBackupStatus after = next(backup, before);
    if (!after.equals(before)) {
      write(backup, after);
    }
    return UpdateControl.<RaftBackup>noUpdate()
        .rescheduleAfter(after.destination().equals(before.destination()) ? LOOK_AGAIN : AT_ONCE);
  }

  private Optional<Pod> pod(RaftBackup backup) {
    return pods.find(backup.getMetadata().getNamespace(), BackupPods.nameFor(backup));
  }

  private RaftBackupStatus next(RaftBackup backup, RaftBackupStatus before) {
    Optional<Pod> pod = pod(backup);
    return pod.isPresent() ? look(backup, before, pod.get()) : begin(backup, before);
  }

  private RaftBackupStatus begin(RaftBackup backup, RaftBackupStatus before) {
    String name = backup.getSpec().cluster();
    RaftCluster cluster =
        client
            .resources(RaftCluster.class)
            .inNamespace(backup.getMetadata().getNamespace())
            .withName(name)
            .get();
    if (cluster == null) {
      return waiting(before, "NoCluster", "there is no RaftCluster " + name);
    }
    DestinationSpec destination =
        Stream.of(
                before.destination(),
                backup.getSpec().destination(),
                cluster.getSpec().backup().destination())
            .filter(DestinationSpec::asked)
            .findFirst()
            .orElse(DestinationSpec.NONE);
    if (!destination.asked()) {
      return waiting(
          before,
          "NoDestination",
          "no destination: set spec.destination, or spec.backup.destination of RaftCluster %s"
              .formatted(name));
    }
    // Record the destination before creating the pod. A later pass that finds the pod may have no
    // other way to learn the destination.
    if (before.destination().asked()) {
      pods.create(new BackupPods(cluster, destination).toMake(backup));
    }
    return before.at(
        BackupPhase.RUNNING,
        destination,
        before.startedAt().isEmpty() ? now().toString() : before.startedAt(),
        conditions(before, "False", "Running", "the backup is in progress"));
  }

  private RaftBackupStatus waiting(RaftBackupStatus before, String reason, String text) {
    return before.at(
        BackupPhase.PENDING,
        before.destination(),
        before.startedAt(),
        conditions(before, "False", reason, text));
  }

  private RaftBackupStatus look(RaftBackup backup, RaftBackupStatus before, Pod pod) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return before;
    }
    return switch (PodProgress.of(pod)) {
      case PodProgress.Done(String message) -> whole(backup, before, message);
      case PodProgress.Lost(String why) -> {
        pods.delete(pod); // The next pass creates a new pod.
        yield trying(before, why);
      }
      case PodProgress.Trying(var trouble, int failures) when failures >= TRIES ->
          before.at(
              BackupPhase.FAILED,
              before.destination(),
              before.startedAt(),
              conditions(
                  before,
                  "False",
                  "Failed",
                  trouble.orElse("the backup pod failed %d times".formatted(TRIES))));
      case PodProgress.Trying(var trouble, int _) ->
          trouble.map(why -> trying(before, why)).orElse(before);
    };
  }

  private RaftBackupStatus trying(RaftBackupStatus before, String why) {
    return before.at(
        before.phase(),
        before.destination(),
        before.startedAt(),
        conditions(before, "False", "TryingAgain", why));
  }

  private RaftBackupStatus whole(RaftBackup backup, RaftBackupStatus before, String message) {
    JsonNode result;
    try {
      result = JSON.readTree(message);
    } catch (JsonProcessingException e) {
      return trying(before, "the backup pod reported no result: " + message);
    }
    Instant now = now();
    Instant since = before.startedAt().isEmpty() ? now : Instant.parse(before.startedAt());
    String name = result.path("name").asText();
    String location = before.destination().locationOf(name + ".snapshot");
    forget(backup, result.path("deleted"));
    LOG.info(
        "{}/{}: {}", backup.getMetadata().getNamespace(), backup.getMetadata().getName(), location);
    return new RaftBackupStatus(
        BackupPhase.SUCCEEDED,
        result.path("revision").asLong(),
        result.path("sizeBytes").asLong(),
        Duration.between(since, now).toSeconds() + "s",
        "sha256:" + result.path("sha256").asText(),
        location,
        name,
        before.destination(),
        result.path("member").asText(),
        before.startedAt(),
        now.toString(),
        conditions(before, "True", "Whole", "the backup is complete"));
  }

  /** Deletes the RaftBackups whose files the backup pod has deleted from the store. */
  private void forget(RaftBackup backup, JsonNode deleted) {
    Set<String> names = new HashSet<>();
    deleted.forEach(name -> names.add(name.asText()));
    if (names.isEmpty()) {
      return;
    }
    client
        .resources(RaftBackup.class)
        .inNamespace(backup.getMetadata().getNamespace())
        .list()
        .getItems()
        .stream()
        .filter(one -> names.contains(one.progress().name()))
        .forEach(one -> client.resource(one).delete());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  private List<Condition> conditions(
      RaftBackupStatus before, String status, String reason, String text) {
    String since =
        before.conditions().stream()
            .filter(old -> old.getStatus().equals(status))
            .map(Condition::getLastTransitionTime)
            .findFirst()
            .orElseGet(() -> now().toString());
    return List.of(
        new ConditionBuilder()
            .withType(COMPLETE)
            .withStatus(status)
            .withReason(reason)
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
