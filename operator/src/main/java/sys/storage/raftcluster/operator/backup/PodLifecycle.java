package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.BackupPods;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Creates, judges, replaces and deletes the backup, drill, archive and restore pods. No other class
 * touches them. A pod that {@link Ownership} calls foreign is never read for a result or deleted.
 */
record PodLifecycle(KubernetesClient client, InstantSource clock) {

  private static final Logger LOG = LoggerFactory.getLogger(PodLifecycle.class);
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  /** How long after its grace period a deleted pod counts as stuck. */
  private static final Duration GOES_WITHIN = Duration.ofMinutes(1);

  private static final PodOutcome STARTING =
      new PodOutcome.Working(Optional.empty(), Optional.empty());

  /** Takes one step towards the wanted pod. Idempotent. */
  PodOutcome run(WantedPod wanted, PodLimits limits) {
    return run(wanted, limits, UnaryOperator.identity());
  }

  /**
   * Takes one step towards the wanted pod. Idempotent.
   *
   * @param atCreation adds what is no reason to replace the pod later
   */
  PodOutcome run(WantedPod wanted, PodLimits limits, UnaryOperator<WantedPod> atCreation) {
    HasMetadata owner = wanted.owner();
    Optional<Pod> found = find(owner, wanted.name());
    if (found.isEmpty()) {
      return create(atCreation.apply(wanted));
    }
    Pod pod = found.get();
    if (Ownership.isForeign(owner, pod)) {
      return new PodOutcome.Blocked(
          PodOutcome.Blocked.NAME_TAKEN,
          "Pod %s already exists and does not belong to this %s, so the operator leaves it alone"
              .formatted(wanted.name(), owner.getKind()));
    }
    if (pod.isMarkedForDeletion()) {
      return leaving(pod);
    }
    boolean done = PodProgress.of(pod) instanceof PodProgress.Done;
    // A pod of a former owner is replaced too, so that the garbage collector knows the new one.
    if (!Ownership.isOf(owner, pod) || !(done || wanted.isMetBy(pod))) {
      delete(pod);
      return STARTING;
    }
    if (PodProgress.of(pod) instanceof PodProgress.Lost(String why)) {
      delete(pod); // The next pass creates a new pod.
      return new PodOutcome.Working(Optional.of(why), Optional.empty());
    }
    return judge(pod, limits);
  }

  /** Returns the owner's pod of this name. */
  Optional<Pod> own(HasMetadata owner, String name) {
    return find(owner, name).filter(pod -> !Ownership.isForeign(owner, pod));
  }

  /** Judges a pod without changing anything. */
  PodOutcome judge(Pod pod, PodLimits limits) {
    Optional<Instant> since = PodProgress.runningSince(pod);
    return switch (PodProgress.of(pod)) {
      case PodProgress.Done(String message, var at) ->
          new PodOutcome.Done(message, at.orElseGet(() -> created(pod)));
      case PodProgress.Lost(String why) -> new PodOutcome.GivenUp(why, Optional.empty());
      case PodProgress.Trying(var trouble, int failures) ->
          limits
              .passed(Duration.between(created(pod), clock.instant()), since.isPresent(), failures)
              .<PodOutcome>map(limit -> new PodOutcome.GivenUp(limit, trouble))
              .orElseGet(() -> new PodOutcome.Working(trouble, since));
    };
  }

  /** Deletes the owner's pod of this name, if there is one. */
  void remove(HasMetadata owner, String name) {
    own(owner, name).filter(pod -> !pod.isMarkedForDeletion()).ifPresent(this::delete);
  }

  /**
   * Whether any cluster is running a drill. A pod that only has the label does not count, and
   * neither does one that has outlived its deadline.
   *
   * @param namespaces the namespaces that the operator may read; empty means all
   */
  boolean isDrilling(Set<String> namespaces) {
    Stream<Pod> labelled =
        namespaces.isEmpty()
            ? client.pods().inAnyNamespace().withLabel(BackupPods.DRILL).list().getItems().stream()
            : namespaces.stream()
                .map(one -> client.pods().inNamespace(one).withLabel(BackupPods.DRILL).list())
                .flatMap(found -> found.getItems().stream());
    return labelled
        .filter(pod -> created(pod).plus(PodLimits.DRILL.toFinish()).isAfter(clock.instant()))
        .anyMatch(PodLifecycle::isDrill);
  }

  private static boolean isDrill(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .filter(owner -> owner.getKind().equals(HasMetadata.getKind(RaftCluster.class)))
        .anyMatch(owner -> pod.getMetadata().getName().equals(owner.getName() + "-drill"));
  }

  private static Instant created(Pod pod) {
    return Instant.parse(pod.getMetadata().getCreationTimestamp());
  }

  private PodOutcome leaving(Pod pod) {
    Instant due = Instant.parse(pod.getMetadata().getDeletionTimestamp());
    return clock.instant().isBefore(due.plus(GOES_WITHIN))
        ? STARTING
        : new PodOutcome.Blocked(
            "PodStuck",
            "pod %s was deleted but still exists: check its Kubernetes node and its finalizers"
                .formatted(pod.getMetadata().getName()));
  }

  /** Finds a pod by listing, because the operator has no permission to get single pods. */
  private Optional<Pod> find(HasMetadata owner, String name) {
    return client
        .pods()
        .inNamespace(owner.getMetadata().getNamespace())
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  private PodOutcome create(WantedPod wanted) {
    Optional<KubernetesClientException> refusal = tryToCreate(wanted.pod());
    // A LimitRange may demand more than the pod needs, or another ratio of limit and request.
    if (refusal.filter(it -> it.getCode() == FORBIDDEN).isPresent()) {
      refusal = tryToCreate(wanted.sizedAsMember());
    }
    return refusal
        .<PodOutcome>map(
            it ->
                new PodOutcome.Blocked(
                    PodOutcome.Blocked.REFUSED,
                    "Kubernetes cannot create pod %s: %s"
                        .formatted(wanted.name(), ApiErrors.quote(it))))
        .orElse(STARTING);
  }

  private Optional<KubernetesClientException> tryToCreate(Pod pod) {
    try {
      client.resource(pod).create();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      ApiErrors.requireAnswer(e);
      return e.getCode() == CONFLICT ? Optional.empty() : Optional.of(e);
    }
  }

  /** Deletes by UID, because the name may now belong to another pod. */
  private void delete(Pod pod) {
    var metadata = pod.getMetadata();
    LOG.info("{}/{}: deleting the pod", metadata.getNamespace(), metadata.getName());
    try {
      client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(metadata.getNamespace(), metadata.getName()),
          "DELETE",
          new DeleteOptionsBuilder()
              .withApiVersion("v1")
              .withKind("DeleteOptions")
              .withNewPreconditions()
              .withUid(metadata.getUid())
              .endPreconditions()
              .build());
    } catch (KubernetesClientException e) {
      if (e.getCode() != NOT_FOUND && e.getCode() != CONFLICT) {
        throw e;
      }
    }
  }
}
