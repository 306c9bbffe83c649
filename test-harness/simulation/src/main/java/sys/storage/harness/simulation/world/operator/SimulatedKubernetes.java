package sys.storage.harness.simulation.world.operator;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sys.storage.harness.model.Specs;
import sys.storage.harness.model.StoredResource;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.coverage.RareWatch;
import sys.storage.harness.simulation.invariant.MembersInUse;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.ObservedRollout;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.Names;

/**
 * The API server and the controllers for one cluster: the resource, its objects, a pod and a claim
 * for each ordinal. A claim is the volume of the machine with the pod's name.
 */
public final class SimulatedKubernetes {

  /** The API server's name in the simulated network. */
  public static final String API_SERVER = "api-server";

  private static final int CONFLICT = 409;
  private static final long LONG_NANOS = 2_000_000_000;
  private static final long SLOWEST_CONTROLLER_NANOS = 50_000_000;
  private static final long SLOWEST_CACHE_NANOS = 80_000_000;

  private final SimulatedCluster machines;
  private final MembersInUse inUse;
  private final OperatorRules rules;
  private final Draws draws;
  private final Names names = new Names(StoredResource.NAME);
  private final StoredResource resource;
  private final Kubelets kubelets;
  private final Map<ManagedObject, String> pieces = new EnumMap<>(ManagedObject.class);
  private final SortedMap<Integer, Pod> pods = new TreeMap<>();
  private final SimulatedClaims claims = new SimulatedClaims(names);
  private final SimulatedReplicas readers;
  private final RareWatch rare;
  private final Refusals refusals;
  private Optional<Integer> replicas = Optional.empty();
  private Optional<DisruptionBudget> budget = Optional.empty();
  private KubernetesObjects cached;
  private boolean cacheFrozen;
  private long version = 1;
  private long serial;
  private boolean late;

  /** The generation of the resource that the StatefulSet was last written for. */
  private long appliedGeneration;

  private long scaledNanos;

  /** Which pod template the user wants, and which one the StatefulSet has. */
  private int wantedTemplate = 1;

  private int template;

  private record Pod(String uid, int template) {}

  public SimulatedKubernetes(
      SimulatedCluster machines, MembersInUse inUse, RareWatch rare, Draws draws, int wanted) {
    this.machines = machines;
    this.inUse = inUse;
    this.readers = new SimulatedReplicas(machines, inUse, names);
    this.rules =
        new OperatorRules(inUse, names, claims::member, ordinal -> machine(ordinal).isReady());
    this.rare = rare;
    this.refusals = new Refusals(rare, draws);
    this.draws = draws;
    this.resource = new StoredResource(Specs.replicas(wanted, mode()));
    this.kubelets = new Kubelets(this, machines, rare, draws);
    cached = objects();
    kubelets.look();
  }

  /** The members' safety mode, converted to the resource's enum. */
  private SafetyMode mode() {
    return SafetyMode.valueOf(machines.options().core().safetyMode().name());
  }

  // What the user does.

  public void scale(int wanted) {
    scaledNanos = machines.timeline().nowNanos();
    scale(wanted, wantedReadReplicas());
  }

  public void scale(int voters, int readReplicas) {
    resource.specify(Specs.replicas(voters, mode(), readReplicas));
    changed();
  }

  public int wanted() {
    return resource.spec().replicas();
  }

  public int wantedReadReplicas() {
    return resource.spec().readReplicas();
  }

  /** Whether the desired number of replicas has been unchanged for two seconds. */
  public boolean isWantedForLong() {
    return machines.timeline().nowNanos() - scaledNanos > LONG_NANOS;
  }

  /** Changes the pod template, so that every pod has to be replaced. */
  public void changeTemplate() {
    wantedTemplate++;
    changed();
  }

  /** Whether every pod uses the desired template. */
  public boolean isRolledOut() {
    return template == wantedTemplate
        && pods.values().stream().allMatch(pod -> pod.template == wantedTemplate);
  }

  /**
   * @param rate the fraction of calls that are refused, or executed but answered with an error
   */
  public void refuse(double rate) {
    refusals.set(rate);
  }

  // What the operator does; RemoteWrites carries it here.

  /**
   * Executes a call, which may fail if the API server is set to refuse calls.
   *
   * @param isLate whether the calling operator has died or timed out since it made the call
   */
  <T> T serve(Supplier<T> call, boolean isLate) {
    late = isLate;
    if (isLate) {
      rare.saw(Rare.API_CALL_LATE);
    }
    return refusals.serve(call);
  }

  RaftCluster read() {
    return resource.read();
  }

  /** The objects as an informer's cache has them, which may be out of date. */
  KubernetesObjects cached() {
    return cached;
  }

  RaftCluster writeStatus(RaftCluster read, RaftClusterStatus status) {
    requireCurrent(read);
    resource.report(status);
    changed();
    return read();
  }

  private void requireCurrent(RaftCluster read) {
    try {
      resource.requireCurrent(read);
    } catch (KubernetesClientException conflict) {
      rare.saw(Rare.STATUS_WRITE_CONFLICT);
      throw conflict;
    }
  }

  void annotate(RaftCluster read, Map<String, Optional<String>> changes) {
    requireCurrent(read);
    changes.forEach(resource::annotate);
    changed();
  }

  boolean has(ManagedObject managedObject) {
    return pieces.containsKey(managedObject);
  }

  void apply(
      RaftCluster read,
      ManagedObject managedObject,
      int wantedReplicas,
      DisruptionBudget wantedBudget,
      Optional<String> pieceVersion) {
    if (pieceVersion.isPresent()
        && !pieceVersion.equals(Optional.ofNullable(pieces.get(managedObject)))) {
      throw new KubernetesClientException("the object has been modified", CONFLICT, null);
    }
    pieces.put(managedObject, Long.toString(++version));
    switch (managedObject) {
      case ADMIN_SECRET, ROOT_SECRET, PEER_SERVICE, CLIENT_SERVICE, READ_SERVICE -> {}
      case READ_REPLICAS -> readers.scale(read.getSpec().readReplicas());
      case DISRUPTION_BUDGET -> budget = Optional.of(wantedBudget);
      case STATEFUL_SET -> {
        // A late creation stops a process as a crash would: the claim remains, and the operator
        // brings the pod back. Creation is the only write that has no resource version to check.
        boolean lateCreation = late && pieceVersion.isEmpty();
        for (int i = wantedReplicas; !lateCreation && i < replicas.orElse(0); i++) {
          rules.keepsMembers(i, "the StatefulSet shrinks to %d".formatted(wantedReplicas));
        }
        replicas = Optional.of(wantedReplicas);
        appliedGeneration = read.getMetadata().getGeneration();
        template = wantedTemplate;
      }
    }
    changed();
  }

  void deleteClaim(String name, String uid) {
    OptionalInt ordinal = names.ordinalOfClaim(name);
    if (ordinal.isPresent() && claims.has(ordinal.getAsInt(), uid)) {
      rules.keepsMembers(ordinal.getAsInt(), "its claim is deleted");
      claims.terminate(ordinal.getAsInt());
      rare.saw(Rare.CLAIM_DELETED);
      changed();
    }
  }

  void deletePod(String operator, String name, String uid, Optional<String> keptClaim) {
    if (keptClaim.map(names::ordinalOfClaim).filter(claims::isOnItsWayOut).isPresent()) {
      throw new KubernetesClientException("the claim is deleted", CONFLICT, null);
    }
    readers.delete(name, uid);
    OptionalInt ordinal = names.ordinal(name);
    Pod pod = ordinal.isEmpty() ? null : pods.get(ordinal.getAsInt());
    if (pod != null && pod.uid.equals(uid)) {
      rules.restartsOneByOne(operator, ordinal.getAsInt(), late);
      rare.saw(Rare.POD_DELETED);
      removePod(ordinal.getAsInt());
      changed();
    }
  }

  // What controllers do.

  private void changed() {
    machines.timeline().after(draws.skewed(1_000_000, SLOWEST_CACHE_NANOS), this::refreshCache);
    machines.timeline().after(draws.skewed(1_000_000, SLOWEST_CONTROLLER_NANOS), this::settle);
  }

  /** Freezes the informers' cache at its current contents, or lets it be refreshed again. */
  public void freezeCache(boolean frozen) {
    cacheFrozen = frozen;
  }

  private void refreshCache() {
    if (!cacheFrozen) {
      cached = objects();
    }
  }

  private void settle() {
    List<String> created = readers.settle();
    created.forEach(kubelets::created);
    boolean moved = !created.isEmpty();
    for (int ordinal : List.copyOf(pods.keySet())) {
      if (ordinal >= replicas.orElse(0)) {
        removePod(ordinal);
        moved = true;
      }
    }
    for (int ordinal : claims.ordinals()) {
      if (claims.isTerminating(ordinal) && !pods.containsKey(ordinal)) {
        loseVolume(ordinal);
        moved = true;
      }
    }
    for (int ordinal = 0; ordinal < replicas.orElse(0); ordinal++) {
      if (!claims.has(ordinal)) {
        claims.create(ordinal, "claim-" + ++serial);
        moved = true;
      } else if (!pods.containsKey(ordinal) && !claims.isTerminating(ordinal)) {
        pods.put(ordinal, new Pod("pod-" + ++serial, template));
        kubelets.created(names.pod(ordinal));
        moved = true;
      }
    }
    if (moved) {
      pieces.computeIfPresent(ManagedObject.STATEFUL_SET, (_, _) -> Long.toString(++version));
      changed();
    }
  }

  private void removePod(int ordinal) {
    pods.remove(ordinal);
    machine(ordinal).kill();
  }

  // What kubelets read and report.

  public Kubelets kubelets() {
    return kubelets;
  }

  /** The names of the existing pods, in order. */
  public List<String> podNames() {
    return Stream.concat(pods.keySet().stream().map(names::pod), readers.podNames().stream())
        .toList();
  }

  /** Called after the kubelets have checked all pods. */
  void looked() {
    rules.forgetWhoIsBack();
    refreshCache();
  }

  /** Records that a member has started in the pod of the same name. */
  void started(MemberId member) {
    names.ordinal(member.name()).ifPresent(ordinal -> claims.started(ordinal, member));
    readers.started(member);
  }

  /** The volume of a pod is lost: pod and claim are replaced by new ones. */
  public void loseClaim(String pod) {
    readers.lose(pod);
    names
        .ordinal(pod)
        .ifPresent(ordinal -> {
          pods.remove(ordinal);
          loseVolume(ordinal);
          changed();
        });
  }

  private void loseVolume(int ordinal) {
    claims.member(ordinal).ifPresent(inUse::lost);
    claims.remove(ordinal);
    machine(ordinal).wipe();
  }

  private Machine machine(int ordinal) {
    return machines.machine(names.pod(ordinal));
  }

  private KubernetesObjects objects() {
    Map<ManagedObject, String> wrong = new EnumMap<>(ManagedObject.class);
    for (ManagedObject managedObject : ManagedObject.values()) {
      if (!managedObject.isForReadReplicas() && !pieces.containsKey(managedObject)) {
        wrong.put(managedObject, "missing");
      }
    }
    if (template != wantedTemplate || appliedGeneration != resource.generation()) {
      wrong.put(ManagedObject.STATEFUL_SET, "of an older generation or template");
    }
    if (readers.replicas() != wantedReadReplicas()) {
      wrong.put(ManagedObject.READ_REPLICAS, "of another size");
    }
    return new KubernetesObjects(
        new ObservedWorkload(
            replicas,
            budget,
            Optional.empty(),
            pieces,
            wrong,
            Map.of(),
            Map.of(),
            Map.of(),
            Collections.emptySortedSet(),
            AdminSecrets.NONE,
            ObservedTls.PLAIN,
            ObservedPrimary.NONE,
            ObservedRollout.COMPLETE,
            Optional.empty()),
        pods(),
        claims.observed(ordinal -> pods.containsKey(ordinal)),
        readers.observed(),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  /** The current pods, bypassing the cache. */
  SortedMap<Integer, ObservedPod> pods() {
    var observedPods = new TreeMap<Integer, ObservedPod>();
    pods.forEach((ordinal, pod) ->
        observedPods.put(
            ordinal,
            RunningPod.of(
                names.pod(ordinal),
                ordinal,
                pod.uid,
                machine(ordinal).isReady() ? Readiness.STEADY : Readiness.LOST,
                pod.template != template)));
    return observedPods;
  }
}
