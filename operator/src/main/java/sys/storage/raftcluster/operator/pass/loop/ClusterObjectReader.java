package sys.storage.raftcluster.operator.pass.loop;

import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.CreationFailures;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedProbe;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.OperatorCaches;
import sys.storage.raftcluster.operator.pass.observe.PodEvents;
import sys.storage.raftcluster.operator.pass.observe.PrimarySecret;
import sys.storage.raftcluster.operator.pass.observe.RootPassword;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.tls.TlsObjects;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.Ownership;
import sys.storage.raftcluster.operator.workload.VolumeProbePod;

/**
 * Reads the Kubernetes objects that make up a cluster.
 *
 * @param nodesPatience how much older than usual the list of Nodes may be
 */
record ClusterObjectReader(
    RaftCluster cluster,
    Context<RaftCluster> context,
    OperatorCaches memory,
    InstantSource clock,
    Duration nodesPatience) {

  /** The kinds of a cluster's objects that are watched. */
  static final List<Class<? extends HasMetadata>> WATCHED =
      List.of(
          StatefulSet.class,
          Pod.class,
          PersistentVolumeClaim.class,
          Service.class,
          PodDisruptionBudget.class);

  /** Returns a value that changes with the spec and with each cached object. */
  List<String> versions() {
    return Stream.concat(
            WATCHED.stream()
                .flatMap(context::getSecondaryResourcesAsStream)
                .map(object -> object.getMetadata().getResourceVersion())
                .sorted(),
            Stream.of(cluster.getMetadata().getGeneration().toString()))
        .toList();
  }

  /** Like {@link #versions}, but also changes with the status, the annotations and the Nodes. */
  List<String> versionsWithSurroundings(List<String> versions) {
    long nodes = memory.topology().version(context.getClient(), clock.instant(), nodesPatience);
    return Stream.concat(
            versions.stream(),
            Stream.of(cluster.getMetadata().getResourceVersion(), Long.toString(nodes)))
        .toList();
  }

  /** Reads the Secrets of a cluster at rest again, for {@link #cached} to use. */
  void readSecrets() {
    String uid = cluster.getMetadata().getUid();
    var _ = read(Secret.class, new Names(cluster.getMetadata().getName()).adminSecret());
    memory
        .certificates()
        .saw(uid, memory.certificates().last(uid).readAgain(context.getClient(), cluster));
    readPrimaryAccess();
    readRootPassword();
  }

  /** Returns the objects from the informer caches. */
  KubernetesObjects cached() {
    Collection<Pod> pods = context.getSecondaryResourcesAsStream(Pod.class).toList();
    return objects(
        pieces(this::cached),
        pods,
        withUnlabelled(
            context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class).toList(), pods),
        List.of(),
        Optional.empty());
  }

  /**
   * Reads the objects that decisions depend on from the API server. These are the pods, their
   * claims and the disruption budget. The budget is among them because it must be tight enough
   * before a joint-consensus change begins. So is the StatefulSet, whose cached copy lacks the
   * managed fields.
   *
   * <p>The other objects may come from the cache. They are written with the cached resource
   * version, so a stale write is rejected. An object that is missing from the cache is read from
   * the API server, because it may exist without the labels that the watches select.
   */
  KubernetesObjects fresh() {
    readRootPassword();
    Map<ManagedObject, HasMetadata> pieces = pieces(this::read);
    memory
        .certificates()
        .saw(cluster.getMetadata().getUid(), TlsObjects.read(context.getClient(), cluster));
    readPrimaryAccess();
    Collection<Pod> pods = listed(Pod.class);
    return objects(
        pieces,
        withMissing(pods, pieces),
        withUnlabelled(listed(PersistentVolumeClaim.class), pods),
        events(pieces, pods),
        probe());
  }

  private KubernetesObjects objects(
      Map<ManagedObject, HasMetadata> pieces,
      Collection<Pod> pods,
      Collection<PersistentVolumeClaim> claims,
      List<Event> events,
      Optional<ObservedProbe> probe) {
    Stream.of(pieces.values(), pods, claims)
        .flatMap(Collection::stream)
        .forEach(Unreadable::refuse);
    Instant now = clock.instant();
    return KubernetesObjects.of(cluster, pieces, pods, claims, events, memory, now)
        .with(ObservedStorage.of(statefulSet(pieces), claims, probe))
        .with(
            memory.topology().read(context.getClient(), cluster, pods, claims, now, nodesPatience));
  }

  private void readRootPassword() {
    String uid = cluster.getMetadata().getUid();
    Protection protection = Protection.of(cluster);
    if (protection.auth().asked()) {
      Optional<Secret> secret = get(Secret.class, protection.auth().rootPasswordSecret().name());
      memory
          .rootPasswords()
          .saw(
              uid,
              RootPassword.of(cluster, secret),
              secret.filter(_ -> protection.generatesRoot()));
    } else {
      memory.rootPasswords().forget(uid);
    }
  }

  /** Reads the volume probe whatever the spec says, because a rollback may have left it behind. */
  private Optional<ObservedProbe> probe() {
    return podNamed(VolumeProbePod.name(cluster))
        .map(pod -> {
          Optional<PersistentVolumeClaim> claim =
              get(PersistentVolumeClaim.class, VolumeProbePod.claim(cluster))
                  .filter(found -> Ownership.isOf(pod, found));
          var events = new ArrayList<>(events("uid", pod.getMetadata().getUid()));
          claim.ifPresent(found -> events.addAll(events("uid", found.getMetadata().getUid())));
          return ObservedProbe.of(cluster, pod, claim, new PodEvents(events), clock.instant());
        });
  }

  /** Finds a pod by listing, because the operator has no right to get one. */
  private Optional<Pod> podNamed(String name) {
    return context
        .getClient()
        .pods()
        .inNamespace(cluster.getMetadata().getNamespace())
        .withField("metadata.name", name)
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  private void readPrimaryAccess() {
    Optional<Secret> secret =
        Optional.of(cluster.getSpec().replicaOf().secretName())
            .filter(name -> !name.isEmpty())
            .flatMap(name -> get(Secret.class, name));
    memory
        .primaries()
        .saw(
            cluster.getMetadata().getUid(),
            cluster.getMetadata().getGeneration(),
            PrimarySecret.access(cluster, secret));
  }

  /** Reads the cluster's objects, except pods and claims, from the API server. */
  Collection<HasMetadata> carrying() {
    return pieces((type, name) -> get(type, name)).values();
  }

  /** Adds claims whose label a user has removed. They are found through the pods that use them. */
  private Collection<PersistentVolumeClaim> withUnlabelled(
      Collection<PersistentVolumeClaim> labelled, Collection<Pod> pods) {
    var names = new Names(cluster.getMetadata().getName());
    Set<String> known =
        labelled.stream().map(claim -> claim.getMetadata().getName()).collect(toSet());
    var all = new ArrayList<>(labelled);
    pods.stream()
        .map(pod -> names.ordinal(pod.getMetadata().getName()))
        .flatMapToInt(OptionalInt::stream)
        .mapToObj(names::claim)
        .filter(claim -> !known.contains(claim))
        .map(claim -> read(PersistentVolumeClaim.class, claim))
        .flatMap(Optional::stream)
        .map(PersistentVolumeClaim.class::cast)
        .forEach(all::add);
    return all;
  }

  /** Adds pods that the StatefulSet is missing but that exist without the cluster's label. */
  private Collection<Pod> withMissing(
      Collection<Pod> pods, Map<ManagedObject, HasMetadata> pieces) {
    var names = new Names(cluster.getMetadata().getName());
    Optional<StatefulSet> set = statefulSet(pieces);
    if (!CreationFailures.arePossible(set, Labels.withoutReadReplicas(names, pods))) {
      return pods;
    }
    Set<String> known = pods.stream().map(pod -> pod.getMetadata().getName()).collect(toSet());
    var all = new ArrayList<>(pods);
    IntStream.range(0, set.orElseThrow().getSpec().getReplicas())
        .mapToObj(names::pod)
        .filter(name -> !known.contains(name))
        .forEach(name -> podNamed(name).ifPresent(all::add));
    return all;
  }

  private static Optional<StatefulSet> statefulSet(Map<ManagedObject, HasMetadata> pieces) {
    return pieces.get(ManagedObject.STATEFUL_SET) instanceof StatefulSet found
        ? Optional.of(found)
        : Optional.empty();
  }

  private List<Event> events(Map<ManagedObject, HasMetadata> pieces, Collection<Pod> pods) {
    var names = new Names(cluster.getMetadata().getName());
    var found = new ArrayList<Event>();
    Optional<StatefulSet> set = statefulSet(pieces);
    if (CreationFailures.arePossible(set, Labels.withoutReadReplicas(names, pods))) {
      found.addAll(events("uid", set.orElseThrow().getMetadata().getUid()));
    }
    for (Pod pod : pods) {
      if (PodEvents.mayTell(cluster, pod, clock.instant())) {
        String name = pod.getMetadata().getName();
        found.addAll(events("name", name));
        names
            .ordinal(name)
            .ifPresent(ordinal -> found.addAll(events("name", names.claim(ordinal))));
      }
    }
    return found;
  }

  /**
   * Lists the events about an object.
   *
   * @param field the field of the involved object to match
   */
  private List<Event> events(String field, String value) {
    return context
        .getClient()
        .v1()
        .events()
        .inNamespace(cluster.getMetadata().getNamespace())
        .withField("involvedObject." + field, value)
        .list()
        .getItems();
  }

  private interface Finder {
    Optional<? extends HasMetadata> find(Class<? extends HasMetadata> type, String name);
  }

  private Map<ManagedObject, HasMetadata> pieces(Finder finder) {
    var names = new Names(cluster.getMetadata().getName());
    Map<ManagedObject, HasMetadata> pieces = new EnumMap<>(ManagedObject.class);
    for (ManagedObject managedObject : ManagedObject.values()) {
      if (!managedObject.isManagedFor(cluster)) {
        continue;
      }
      // Most clusters have no read replicas, so avoid asking the API server for those objects. If
      // any are left over from an earlier spec, they appear in the cache soon enough.
      boolean leftOver = managedObject.isForReadReplicas() && cluster.getSpec().readReplicas() == 0;
      Finder how = leftOver ? this::cached : finder;
      how.find(typeOf(managedObject), names.of(managedObject))
          .ifPresent(object -> pieces.put(managedObject, object));
    }
    return pieces;
  }

  private static Class<? extends HasMetadata> typeOf(ManagedObject managedObject) {
    return switch (managedObject) {
      case ADMIN_SECRET, ROOT_SECRET -> Secret.class;
      case PEER_SERVICE, CLIENT_SERVICE, READ_SERVICE -> Service.class;
      case STATEFUL_SET, READ_REPLICAS -> StatefulSet.class;
      case DISRUPTION_BUDGET -> PodDisruptionBudget.class;
    };
  }

  /**
   * Finds a cached object. Secrets are not watched, so the operator needs no right to list them.
   */
  private Optional<? extends HasMetadata> cached(Class<? extends HasMetadata> type, String name) {
    if (type == Secret.class) {
      String uid = cluster.getMetadata().getUid();
      return isRootSecret(name)
          ? memory.rootPasswords().generated(uid)
          : memory.secrets().last(uid);
    }
    return context
        .getSecondaryResourcesAsStream(type)
        .filter(object -> object.getMetadata().getName().equals(name))
        .findFirst();
  }

  private Optional<? extends HasMetadata> read(Class<? extends HasMetadata> type, String name) {
    if (type == Secret.class && isRootSecret(name)) {
      return cached(type, name); // It has just been read for its password.
    }
    if (type == Secret.class) {
      Optional<Secret> secret = get(Secret.class, name);
      memory.secrets().saw(cluster.getMetadata().getUid(), secret);
      return secret;
    }
    // A recovery relies on the Services' selectors, so a cached Service is not enough then.
    boolean decisive =
        type == PodDisruptionBudget.class
            || type == StatefulSet.class
            || (type == Service.class && Labels.servingMember(cluster).isPresent());
    Optional<? extends HasMetadata> shown = decisive ? Optional.empty() : cached(type, name);
    return shown.isPresent() ? shown : get(type, name);
  }

  private boolean isRootSecret(String name) {
    return name.equals(new Names(cluster.getMetadata().getName()).rootSecret());
  }

  private <R extends HasMetadata> Optional<R> get(Class<R> type, String name) {
    return ByName.get(
        context.getClient().resources(type).inNamespace(cluster.getMetadata().getNamespace()),
        name);
  }

  private <R extends HasMetadata> Collection<R> listed(Class<R> type) {
    return context
        .getClient()
        .resources(type)
        .inNamespace(cluster.getMetadata().getNamespace())
        .withLabel(Labels.CLUSTER, cluster.getMetadata().getName())
        .list()
        .getItems();
  }
}
