package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.toMap;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.users.login.RootSecret;
import sys.storage.raftcluster.operator.workload.ClaimOwner;
import sys.storage.raftcluster.operator.workload.ClaimTemplates;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.Drift;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.MemoryGuard;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.PodMetadata;
import sys.storage.raftcluster.operator.workload.SecretTexts;
import sys.storage.raftcluster.operator.workload.ServingLabel;
import sys.storage.raftcluster.operator.workload.VolumeApproval;

/**
 * The Kubernetes objects of one cluster, as values.
 *
 * @param workload the StatefulSets, Services and other objects that make up the cluster
 * @param pods by ordinal
 * @param claims by ordinal
 * @param readReplicas pods of the read replicas, by ordinal
 */
public record KubernetesObjects(
    ObservedWorkload workload,
    SortedMap<Integer, ObservedPod> pods,
    SortedMap<Integer, ObservedClaim> claims,
    SortedMap<Integer, ObservedPod> readReplicas,
    ObservedTopology topology,
    ObservedStorage storage) {

  private static final String REVISION = "controller-revision-hash";

  public KubernetesObjects with(ObservedTopology other) {
    return new KubernetesObjects(workload, pods, claims, readReplicas, other, storage);
  }

  public KubernetesObjects with(ObservedStorage other) {
    return new KubernetesObjects(workload, pods, claims, readReplicas, topology, other);
  }

  /**
   * Converts the objects that were read into values.
   *
   * @param all pods with the cluster's label; those of another owner are left out
   * @param claims claims with the cluster's label
   * @param found the existing objects with the managed objects' names, including foreign ones
   * @param events the events of the StatefulSet, and of pods that are not running
   * @param memory what the operator remembers from earlier passes
   * @param now when the objects were read
   */
  public static KubernetesObjects of(
      RaftCluster cluster,
      Map<ManagedObject, HasMetadata> found,
      Collection<Pod> all,
      Collection<PersistentVolumeClaim> claims,
      Collection<Event> events,
      OperatorCaches memory,
      Instant now) {
    var names = new Names(cluster.getMetadata().getName());
    List<Pod> pods = Labels.withoutReadReplicas(names, all);
    Map<ManagedObject, HasMetadata> pieces = new EnumMap<>(ManagedObject.class);
    Map<ManagedObject, String> taken = new EnumMap<>(ManagedObject.class);
    found.forEach((managedObject, object) -> {
      if (Ownership.isForeign(cluster, object)) {
        taken.put(managedObject, object.getKind() + " " + object.getMetadata().getName());
      } else {
        pieces.put(managedObject, object);
      }
    });
    Optional<StatefulSet> set = statefulSet(pieces, ManagedObject.STATEFUL_SET);
    var podEvents = new PodEvents(events);
    return new KubernetesObjects(
        workload(
            cluster,
            pieces,
            set,
            all,
            taken,
            mislabelled(cluster, names, pieces, all),
            former(cluster, names, pieces, pods, claims, memory),
            CreationFailures.latest(set, pods, events),
            ObservedRollout.of(
                pieces.values(),
                claims,
                MemoryGuard.reduction(cluster, set),
                ServingLabel.outdated(cluster, all),
                readyImages(set, pods, now),
                running(cluster.getSpec().image(), pods)),
            memory,
            now),
        pods(cluster, names::ordinal, set, pods, podEvents, now),
        claims(cluster, names, set, pods, claims),
        pods(
            cluster,
            names::readOrdinal,
            statefulSet(pieces, ManagedObject.READ_REPLICAS),
            all,
            podEvents,
            now),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  private static Optional<StatefulSet> statefulSet(
      Map<ManagedObject, HasMetadata> pieces, ManagedObject which) {
    return pieces.get(which) instanceof StatefulSet set ? Optional.of(set) : Optional.empty();
  }

  private static ObservedWorkload workload(
      RaftCluster cluster,
      Map<ManagedObject, HasMetadata> pieces,
      Optional<StatefulSet> set,
      Collection<Pod> pods,
      Map<ManagedObject, String> taken,
      Map<String, String> unlabelled,
      SortedSet<String> former,
      Optional<String> notCreated,
      ObservedRollout rollout,
      OperatorCaches memory,
      Instant now) {
    Optional<Integer> replicas = set.map(found -> found.getSpec().getReplicas());
    Optional<DisruptionBudget> budget =
        pieces.get(ManagedObject.DISRUPTION_BUDGET) instanceof PodDisruptionBudget object
            ? DisruptionBudget.of(object)
            : Optional.empty();
    String uid = cluster.getMetadata().getUid();
    var tls = ObservedTls.of(cluster, set, pods, memory, now);
    boolean certified = tls.stage().givesCertificates();
    var objects = new DesiredObjects(cluster, set, certified);
    ObservedPrimary primary = memory.primaries().last(uid, now);
    var root =
        new RootSecret(cluster, memory.certificates().last(uid), primary.access().asOptional());
    var versions = new EnumMap<ManagedObject, String>(ManagedObject.class);
    pieces.forEach((managedObject, found) ->
        versions.put(managedObject, found.getMetadata().getResourceVersion()));
    Map<ManagedObject, String> wrong = new EnumMap<>(ManagedObject.class);
    Map<ManagedObject, RepairPause> givenUp = new EnumMap<>(ManagedObject.class);
    long generation = cluster.getMetadata().getGeneration();
    for (ManagedObject managedObject : ManagedObject.values()) {
      boolean wantedNoMore =
          managedObject.isForReadReplicas() && cluster.getSpec().readReplicas() == 0;
      if (taken.containsKey(managedObject)
          || !managedObject.isManagedFor(cluster)
          || (wantedNoMore && !pieces.containsKey(managedObject))) {
        continue;
      }
      Supplier<HasMetadata> wanted =
          () ->
              objects.build(
                  managedObject, replicas.orElse(0), budget.orElse(DisruptionBudget.NONE));
      Optional<String> difference =
          Optional.ofNullable(pieces.get(managedObject))
              .map(found ->
                  wantedNoMore
                      ? Optional.of("the spec requests no read replicas")
                      : found instanceof Secret secret
                          ? managedObject == ManagedObject.ROOT_SECRET
                              ? root.difference(secret)
                              : difference(objects, secret, now)
                          : memory
                              .comparisons()
                              .difference(
                                  cluster,
                                  managedObject,
                                  found,
                                  set,
                                  certified,
                                  () -> difference(wanted.get(), found)))
              .orElse(Optional.of("missing"));
      if (difference.isPresent()) {
        memory
            .repairs()
            .givenUp(uid, generation, managedObject, now)
            // The last repair may have deleted the StatefulSet in order to recreate it.
            .filter(pause ->
                pause.refused() || managedObject != ManagedObject.STATEFUL_SET || set.isPresent())
            .ifPresentOrElse(
                reason -> givenUp.put(managedObject, reason),
                () -> wrong.put(managedObject, difference.get()));
      }
    }
    if (notCreated.isPresent()
        && !givenUp.containsKey(ManagedObject.STATEFUL_SET)
        && set.filter(found -> CreationFailures.isRetryDue(found, now)).isPresent()) {
      wrong.putIfAbsent(
          ManagedObject.STATEFUL_SET, "the StatefulSet controller has not created all pods");
    }
    return new ObservedWorkload(
        replicas,
        budget,
        notCreated,
        versions,
        wrong,
        givenUp,
        taken,
        unlabelled,
        former,
        memory.secrets().all(uid),
        tls,
        primary,
        rollout,
        memory.rootPasswords().last(cluster, now));
  }

  /** Compares the admin Secret. Not cached, because an old secret expires with time. */
  private static Optional<String> difference(DesiredObjects objects, Secret found, Instant now) {
    return SecretTexts.difference(objects.adminSecret(Optional.of(found), now), found);
  }

  private static Optional<String> difference(HasMetadata wanted, HasMetadata found) {
    return found instanceof PodDisruptionBudget budget && DisruptionBudget.of(budget).isEmpty()
        ? Optional.of("minAvailable is not a number, or the selector names no pods")
        : Drift.between(wanted, found);
  }

  /**
   * Lists the objects of a deleted RaftCluster or StatefulSet of the same name that still await
   * garbage collection. A retained claim has no owner, so it is not listed. A claim is not listed
   * either, whatever its owner, if this cluster uses it: its pod is in the current StatefulSet, or
   * the pod has no owner and the next StatefulSet will adopt it.
   */
  private static SortedSet<String> former(
      RaftCluster cluster,
      Names names,
      Map<ManagedObject, HasMetadata> pieces,
      Collection<Pod> pods,
      Collection<PersistentVolumeClaim> claims,
      OperatorCaches memory) {
    var result = new TreeSet<String>();
    var carrying = new ArrayList<HasMetadata>(pieces.values());
    carrying.addAll(memory.certificates().last(cluster.getMetadata().getUid()).own());
    for (HasMetadata managedObject : carrying) {
      if (Ownership.isOfAnother(managedObject, cluster.getKind(), cluster.getMetadata().getUid())) {
        result.add(managedObject.getKind() + " " + managedObject.getMetadata().getName());
      }
    }
    String set =
        Optional.ofNullable(pieces.get(ManagedObject.STATEFUL_SET))
            .map(found -> found.getMetadata().getUid())
            .orElse("");
    for (PersistentVolumeClaim claim : claims) {
      if (names.ordinalOfClaim(claim.getMetadata().getName()).isPresent()
          && !isInUse(names, statefulSet(pieces, ManagedObject.STATEFUL_SET), claim, pods)
          && (isLeftToGo(cluster, claim)
              || Ownership.isOfAnother(claim, "StatefulSet", set)
              || Ownership.isOfAnother(claim, cluster.getKind(), cluster.getMetadata().getUid()))) {
        result.add("claim " + claim.getMetadata().getName());
      }
    }
    return result;
  }

  /** Whether the claim was deleted with an earlier RaftCluster, whose pod is still terminating. */
  private static boolean isLeftToGo(RaftCluster cluster, PersistentVolumeClaim claim) {
    return claim.getMetadata().getDeletionTimestamp() != null
        && ClaimOwner.isInherited(cluster, claim);
  }

  private static boolean isInUse(
      Names names, Optional<StatefulSet> set, PersistentVolumeClaim claim, Collection<Pod> pods) {
    String pod = names.pod(names.ordinalOfClaim(claim.getMetadata().getName()).orElseThrow());
    List<Pod> own =
        pods.stream()
            .filter(it -> it.getMetadata().getName().equals(pod))
            .filter(it -> ownedBy(it, set) || it.getMetadata().getOwnerReferences().isEmpty())
            .toList();
    return claim.getMetadata().getDeletionTimestamp() == null
        ? !own.isEmpty()
        : isHeld(claim, pod, own);
  }

  /**
   * @param ordinals parses the ordinal from a pod's name; empty for a pod of another StatefulSet
   */
  private static SortedMap<Integer, ObservedPod> pods(
      RaftCluster cluster,
      Function<String, OptionalInt> ordinals,
      Optional<StatefulSet> set,
      Collection<Pod> pods,
      PodEvents events,
      Instant now) {
    var result = new TreeMap<Integer, ObservedPod>();
    for (Pod pod : pods) {
      String name = pod.getMetadata().getName();
      OptionalInt ordinal = ordinals.apply(name);
      if (ordinal.isEmpty() || !(ownedBy(pod, set) || awaitsAdoption(cluster, pod))) {
        continue;
      }
      var status = pod.getStatus();
      result.put(
          ordinal.getAsInt(),
          new ObservedPod(
              name,
              ordinal.getAsInt(),
              pod.getMetadata().getUid(),
              Optional.ofNullable(status == null ? null : status.getPodIP())
                  .filter(address -> !address.isEmpty()),
              Readiness.of(pod, now),
              pod.getMetadata().getDeletionTimestamp() != null,
              isOutdated(pod, set) && !RestoredPods.isRestoring(pod),
              PodProblems.of(pod, events, now)
                  .filter(it ->
                      it.kind() != PodProblem.Kind.NODE_FAILS
                          || !ContainerExits.isPlannedRestart(cluster, pod, events))
                  .or(() -> RestoredPods.problem(pod))));
    }
    return result;
  }

  private static Map<String, String> mislabelled(
      RaftCluster cluster,
      Names names,
      Map<ManagedObject, HasMetadata> pieces,
      Collection<Pod> all) {
    Optional<StatefulSet> set = statefulSet(pieces, ManagedObject.STATEFUL_SET);
    Optional<StatefulSet> readSet = statefulSet(pieces, ManagedObject.READ_REPLICAS);
    List<Pod> own =
        all.stream()
            .filter(pod ->
                ServingLabel.isToBeRevoked(cluster, pod)
                    || (!pod.isMarkedForDeletion() && (ownedBy(pod, set) || ownedBy(pod, readSet))))
            .toList();
    var result = new TreeMap<>(unlabelled(names, all));
    for (Pod pod : PodMetadata.outdated(cluster, set, own)) {
      result.put(pod.getMetadata().getName(), pod.getMetadata().getResourceVersion());
    }
    return result;
  }

  /** Finds pods that lost their label, which the StatefulSet then disowns and cannot recreate. */
  private static Map<String, String> unlabelled(Names names, Collection<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .filter(pod -> !names.cluster().equals(pod.getMetadata().getLabels().get(Labels.CLUSTER)))
        .filter(pod ->
            pod.getMetadata().getOwnerReferences().stream()
                .noneMatch(owner -> Boolean.TRUE.equals(owner.getController())))
        .filter(pod -> runsOnOurClaim(names, pod))
        .collect(
            toMap(
                pod -> pod.getMetadata().getName(), pod -> pod.getMetadata().getResourceVersion()));
  }

  private static boolean runsOnOurClaim(Names names, Pod pod) {
    OptionalInt ordinal = names.ordinal(pod.getMetadata().getName());
    return ordinal.isPresent()
        && pod.getSpec().getVolumes().stream()
            .map(Volume::getPersistentVolumeClaim)
            .filter(java.util.Objects::nonNull)
            .anyMatch(claim -> claim.getClaimName().equals(names.claim(ordinal.getAsInt())));
  }

  /**
   * A new claim template needs a new StatefulSet. The members serve on while they change owners,
   * and the status must not report them as lost.
   */
  private static boolean awaitsAdoption(RaftCluster cluster, Pod pod) {
    String name = cluster.getMetadata().getName();
    return VolumeApproval.of(cluster).isPresent()
        && name.equals(pod.getMetadata().getLabels().get(Labels.CLUSTER))
        && pod.getMetadata().getOwnerReferences().stream()
            .allMatch(
                owner -> owner.getKind().equals("StatefulSet") && owner.getName().equals(name));
  }

  private static boolean ownedBy(Pod pod, Optional<StatefulSet> set) {
    return set.isPresent()
        && pod.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getUid().equals(set.get().getMetadata().getUid()));
  }

  private static boolean isOutdated(Pod pod, Optional<StatefulSet> set) {
    return set.filter(KubernetesObjects::isObserved)
        .map(found -> found.getStatus().getUpdateRevision())
        .filter(revision -> !revision.isEmpty())
        .map(revision -> !revision.equals(pod.getMetadata().getLabels().get(REVISION)))
        .orElse(false);
  }

  /**
   * Whether the controller has seen the current spec. Until then, the update revision belongs to an
   * older template.
   */
  static boolean isObserved(StatefulSet set) {
    return set.getStatus() != null
        && set.getStatus().getObservedGeneration() != null
        && set.getStatus().getObservedGeneration() >= set.getMetadata().getGeneration();
  }

  private static SortedMap<Integer, ObservedClaim> claims(
      RaftCluster cluster,
      Names names,
      Optional<StatefulSet> set,
      Collection<Pod> pods,
      Collection<PersistentVolumeClaim> claims) {
    var result = new TreeMap<Integer, ObservedClaim>();
    for (PersistentVolumeClaim claim : claims) {
      var metadata = claim.getMetadata();
      OptionalInt ordinal = names.ordinalOfClaim(metadata.getName());
      if (ordinal.isEmpty()) {
        continue;
      }
      Quantity size = claim.getSpec().getResources().getRequests().get("storage");
      result.put(
          ordinal.getAsInt(),
          new ObservedClaim(
              metadata.getName(),
              ordinal.getAsInt(),
              metadata.getUid(),
              metadata.getResourceVersion(),
              metadata.getDeletionTimestamp() != null,
              ClaimOwner.isInherited(cluster, claim),
              size == null ? Long.MAX_VALUE : size.getNumericalAmount().longValue(),
              claim.getStatus() != null && "Lost".equals(claim.getStatus().getPhase()),
              ClaimOwner.isAsWanted(cluster, set, claim),
              claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase()),
              isHeld(claim, names.pod(ordinal.getAsInt()), pods),
              ClaimOwner.isCollected(claim),
              ClaimTemplates.isOutdated(cluster, set, claim)));
    }
    return result;
  }

  /** Whether a pod predating the claim's deletion still uses it. Later pods await a new claim. */
  private static boolean isHeld(PersistentVolumeClaim claim, String pod, Collection<Pod> pods) {
    String deleted = claim.getMetadata().getDeletionTimestamp();
    return deleted != null
        && pods.stream()
            .map(Pod::getMetadata)
            .filter(metadata -> metadata.getName().equals(pod))
            .filter(metadata -> metadata.getDeletionTimestamp() == null)
            .anyMatch(metadata -> metadata.getCreationTimestamp().compareTo(deleted) <= 0);
  }

  private static Set<String> running(String image, Collection<Pod> pods) {
    return pods.stream()
        .filter(pod ->
            pod.getSpec().getContainers().stream()
                .anyMatch(
                    it -> it.getName().equals(Names.CONTAINER) && image.equals(it.getImage())))
        .map(pod -> pod.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  /** A webhook may have rewritten a pod's image, so the template counts where the pod has it. */
  private static Set<String> readyImages(Optional<StatefulSet> set, List<Pod> pods, Instant now) {
    var images = new HashSet<String>();
    for (Pod pod : pods) {
      String revision = pod.getMetadata().getLabels().get(REVISION);
      if (revision != null && Readiness.of(pod, now).isReady()) {
        set
            .filter(it -> isObserved(it) && revision.equals(it.getStatus().getUpdateRevision()))
            .map(it -> it.getSpec().getTemplate().getSpec())
            .orElse(pod.getSpec())
            .getContainers()
            .stream()
            .filter(it -> it.getName().equals(Names.CONTAINER))
            .forEach(it -> images.add(it.getImage()));
      }
    }
    return images;
  }
}
