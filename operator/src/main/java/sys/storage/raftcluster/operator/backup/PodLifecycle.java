package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.operator.pass.observe.StrandedPods;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.process.watch.Cached;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.WantedPod;

/**
 * Creates, judges, replaces and deletes the backup, drill, archive and restore pods. No other class
 * touches them. A pod that {@link Ownership} calls foreign is never read for a result or deleted.
 *
 * @param watched spares the calls for a pod that does not exist, or that serves steadily. It is
 *     given only if each change of such a pod brings another pass
 */
record PodLifecycle(KubernetesClient client, Optional<Cached<Pod>> watched, InstantSource clock) {

  PodLifecycle(KubernetesClient client, InstantSource clock) {
    this(client, Optional.empty(), clock);
  }

  private static final Logger LOG = LoggerFactory.getLogger(PodLifecycle.class);
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  /** How long after its grace period a deleted pod counts as stuck. */
  private static final Duration GOES_WITHIN = Duration.ofMinutes(1);

  /** How long a pod may be pending before the operator looks for the cause. */
  private static final Duration STARTS_WITHIN = Duration.ofSeconds(20);

  static final PodOutcome STARTING = new PodOutcome.Working(Optional.empty(), Optional.empty());

  /** Takes one step towards the wanted pod. Idempotent. */
  PodOutcome run(WantedPod wanted, PodLimits limits) {
    return run(wanted, limits, UnaryOperator.identity(), _ -> {});
  }

  /**
   * Takes one step towards the wanted pod. Idempotent.
   *
   * @param atCreation adds what is no reason to replace the pod later
   * @param beforeAbandoning runs before a {@linkplain StrandedPods stranded} pod is deleted
   */
  PodOutcome run(
      WantedPod wanted,
      PodLimits limits,
      UnaryOperator<WantedPod> atCreation,
      Consumer<Pod> beforeAbandoning) {
    HasMetadata owner = wanted.owner();
    Optional<Pod> steady =
        watched
            .flatMap(it -> it.get(owner.getMetadata().getNamespace(), wanted.name()))
            .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
            .filter(pod -> Ownership.isOf(owner, pod) && wanted.isMetBy(pod));
    if (steady.isPresent()) {
      return judge(steady.get(), limits);
    }
    Optional<Pod> found = find(owner, wanted.name());
    if (found.isEmpty()) {
      return create(atCreation.apply(wanted));
    }
    Pod pod = found.get();
    if (Ownership.isForeign(owner, pod)) {
      return new PodOutcome.Blocked(
          BackupReason.NAME_TAKEN,
          "Pod %s already exists and does not belong to this %s, so the operator leaves it alone"
              .formatted(wanted.name(), owner.getKind()));
    }
    boolean done = PodProgress.of(pod) instanceof PodProgress.Done;
    // The result of a finished pod is good, whatever has happened to its Kubernetes node since.
    Optional<Instant> nodeLostAt =
        done ? Optional.empty() : new PodSurroundings(client).nodeLostAt(pod);
    Optional<String> stranded = StrandedPods.cause(pod, nodeLostAt, clock.instant());
    if (stranded.isPresent()) {
      return abandon(pod, stranded.get(), beforeAbandoning);
    }
    if (pod.isMarkedForDeletion()) {
      return leaving(pod);
    }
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
      case PodProgress.Trying(var reported, int failures) -> {
        Optional<String> trouble = explain(pod, reported);
        yield limits
            .passed(Duration.between(created(pod), clock.instant()), since.isPresent(), failures)
            .filter(_ -> !PodProgress.isMoving(pod))
            .<PodOutcome>map(limit -> new PodOutcome.GivenUp(limit, trouble))
            .orElseGet(() -> new PodOutcome.Working(trouble, since));
      }
    };
  }

  /** Adds the causes of a late start that the pod's status leaves out. */
  private Optional<String> explain(Pod pod, Optional<String> reported) {
    boolean pending = pod.getStatus() == null || "Pending".equals(pod.getStatus().getPhase());
    if (!pending || created(pod).plus(STARTS_WITHIN).isAfter(clock.instant())) {
      return reported;
    }
    var surroundings = new PodSurroundings(client);
    return surroundings
        .unboundClaim(pod)
        .map(claim -> reported.map(it -> it + "; " + claim).orElse(claim))
        .or(() -> reported)
        .or(() -> surroundings.warning(pod));
  }

  /** Deletes the owner's pod of this name, if there is one. */
  void remove(HasMetadata owner, String name) {
    if (mayExist(owner, name)) {
      own(owner, name).filter(pod -> !pod.isMarkedForDeletion()).ifPresent(this::delete);
    }
  }

  /** Answers without a call. A pod that has just been created may be missed. */
  boolean mayExist(HasMetadata owner, String name) {
    return watched
        .filter(it -> it.get(owner.getMetadata().getNamespace(), name).isEmpty())
        .isEmpty();
  }

  static Instant created(Pod pod) {
    return Instant.parse(pod.getMetadata().getCreationTimestamp());
  }

  private boolean isStuck(Pod pod) {
    return pod.isMarkedForDeletion()
        && Instant.parse(pod.getMetadata().getDeletionTimestamp())
            .plus(GOES_WITHIN)
            .isBefore(clock.instant());
  }

  private PodOutcome leaving(Pod pod) {
    return isStuck(pod)
        ? new PodOutcome.Blocked(
            BackupReason.POD_STUCK,
            "pod %s was deleted but still exists: check its finalizers"
                .formatted(pod.getMetadata().getName()))
        : STARTING;
  }

  private PodOutcome abandon(Pod pod, String why, Consumer<Pod> before) {
    String name = pod.getMetadata().getName();
    LOG.warn("{}/{}: abandoning the pod, because {}", pod.getMetadata().getNamespace(), name, why);
    try {
      before.accept(pod);
      delete(pod, new DeleteOptionsBuilder().withGracePeriodSeconds(0L));
      return STARTING;
    } catch (KubernetesClientException e) {
      ApiErrors.requireAnswer(e);
      return new PodOutcome.Blocked(
          BackupReason.POD_STUCK,
          "pod %s must be replaced because %s, but Kubernetes refuses: %s"
              .formatted(name, why, ApiErrors.quote(e)));
    }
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
        .<PodOutcome>map(it ->
            new PodOutcome.Blocked(
                BackupReason.PODS_NOT_CREATED,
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

  private void delete(Pod pod) {
    delete(pod, new DeleteOptionsBuilder());
  }

  /** Deletes by UID, because the name may now belong to another pod. */
  private void delete(Pod pod, DeleteOptionsBuilder options) {
    var metadata = pod.getMetadata();
    LOG.info("{}/{}: deleting the pod", metadata.getNamespace(), metadata.getName());
    try {
      client.raw(
          "/api/v1/namespaces/%s/pods/%s".formatted(metadata.getNamespace(), metadata.getName()),
          "DELETE",
          options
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
