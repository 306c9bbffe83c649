package sys.storage.raftcluster.operator.model;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sys.storage.harness.model.StoredResource;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.Names;

/** Kubernetes and Raft together: one cluster named demo. */
public final class World {

  public final ModelWrites writes = new ModelWrites(this);
  final Names names = new Names("demo");
  final RaftModel raft = new RaftModel(this::isLive);
  final SortedMap<Integer, FakePod> pods = new TreeMap<>();
  final SortedMap<Integer, FakeClaim> claims = new TreeMap<>();
  final StoredResource resource;
  public final StandbyModel standby = new StandbyModel();
  public final FakeStorage storage = new FakeStorage(this);
  final FakeNodes nodes;
  final FakePieces pieces = new FakePieces();
  final Informers informers = new Informers(this);
  final SafetyRules rules = new SafetyRules(this);
  final Set<Integer> silent = new TreeSet<>();

  /** Pods of these ordinals find no machine. */
  final Set<Integer> unschedulable = new TreeSet<>();

  /** Pods of these revisions cannot run. */
  final Set<Integer> hopeless = new TreeSet<>();

  /** Modes of TLS, of the nodes that have a certificate. */
  final Map<Integer, String> tls = new TreeMap<>();

  /** How long a pod takes to start, in steps. */
  int startSteps;

  /** Of the operators that have acted. */
  long newestEpoch;

  Instant now = Instant.parse("2026-01-01T00:00:00Z");

  private final Map<Rare, Integer> met = new EnumMap<>(Rare.class);
  private int revision = 1;
  private long serial;

  public World(RaftClusterSpec spec) {
    this(spec, Layout.ONE_NODE);
  }

  World(RaftClusterSpec spec, Layout layout) {
    nodes = new FakeNodes(this, layout);
    resource = new StoredResource(spec);
  }

  // ---- What others do --------------------------------------------------------------------

  /** Controllers, kubelets and Raft do what they have to. */
  public void settle() {
    boolean hadPods = !pods.isEmpty();
    nodes.tick();
    List.copyOf(pods.values()).stream()
        .filter(pod -> pod.terminating || pod.ordinal >= pieces.replicas())
        .forEach(this::delete);
    if (hadPods && pods.isEmpty() && spec().replicas() == 0) {
      met(Rare.HIBERNATED);
    }
    claims
        .entrySet()
        .removeIf(entry -> entry.getValue().terminating && !isScheduled(entry.getKey()));
    pods.values().stream().filter(FakePod::hasKubelet).forEach(this::runKubelet);
    for (int ordinal = 0; ordinal < pieces.replicas(); ordinal++) {
      FakeClaim claim = claims.get(ordinal);
      if (claim == null) {
        claims.put(ordinal, newClaim(ordinal));
      }
      if (!pods.containsKey(ordinal) && !claim(ordinal).terminating) {
        pods.put(ordinal, new FakePod(ordinal, "pod-" + ++serial, revision, now));
      }
      Optional.ofNullable(pods.get(ordinal))
          .filter(pod -> pod.node.isEmpty())
          .ifPresent(this::start);
    }
    raft.tick();
  }

  /** Only a scheduled pod keeps its deleted claim in existence. */
  private boolean isScheduled(int ordinal) {
    return pods.containsKey(ordinal) && pods.get(ordinal).node.isPresent();
  }

  private void start(FakePod pod) {
    nodes.schedule(pod);
    pod.startsIn = startSteps;
    if (startSteps == 0 && pod.hasKubelet()) {
      run(pod);
    }
  }

  private void runKubelet(FakePod pod) {
    pod.reportsIn = Math.max(0, pod.reportsIn - 1);
    if (pod.startsIn > 0 && --pod.startsIn == 0) {
      run(pod);
    }
  }

  /** Deletes a pod gracefully: a scheduled pod stays until its kubelet has stopped it. */
  void delete(FakePod pod) {
    if (pod.node.isEmpty() || pod.hasKubelet()) {
      pods.remove(pod.ordinal);
    } else if (!pod.terminating) {
      met(pod.up ? Rare.RUNS_WHILE_TERMINATING : Rare.STAYS_TERMINATING);
      pod.terminating = true;
    }
  }

  private void run(FakePod pod) {
    if (unschedulable.contains(pod.ordinal)) {
      met(Rare.UNSCHEDULABLE);
      pod.problem = Optional.of("no machine has room");
    } else if (hopeless.contains(pod.revision)) {
      met(Rare.CRASH_LOOP);
      pod.problem = Optional.of("its process ends at once");
    } else {
      pod.up = true;
    }
  }

  /** The claim of an ordinal that has one. */
  FakeClaim claim(int ordinal) {
    return requireNonNull(claims.get(ordinal), () -> "no claim " + ordinal);
  }

  private FakeClaim newClaim(int ordinal) {
    return newClaim(ordinal, "claim-" + (serial + 1));
  }

  FakeClaim newClaim(int ordinal, String uid) {
    var member = new MemberId(names.pod(ordinal), new UUID(7, ++serial));
    raft.format(member);
    var claim = new FakeClaim(uid, member);
    storage.provision(claim);
    rules.claimExists(claim.uid);
    return claim;
  }

  /** The pod that has the member's disk. */
  Optional<FakePod> podOf(MemberId member) {
    int ordinal = names.ordinal(member.name()).orElse(-1);
    FakeClaim claim = claims.get(ordinal);
    return Optional.ofNullable(pods.get(ordinal))
        .filter(_ -> claim != null && claim.member.equals(member));
  }

  boolean isLive(MemberId member) {
    return podOf(member).filter(pod -> pod.up && !pod.cutOff).isPresent();
  }

  /** The pod's readiness as Kubernetes shows it, which may be out of date. */
  boolean isReady(FakePod pod) {
    MemberId member = claim(pod.ordinal).member;
    return pod.node.filter(node -> node.ready).isPresent()
        && (pod.reportsIn > 0
            ? pod.lastReadiness
            : isServing(member) || raft.isInFormerQuorum(member, this::isLive));
  }

  /** Whether the disruption controller counts the pod as healthy. */
  boolean isAvailable(FakePod pod) {
    return isReady(pod) && !pod.terminating;
  }

  /** As its readiness probe sees it: a voter that knows a leader. */
  boolean isServing(MemberId member) {
    return isLive(member) && raft.voters().contains(member) && raft.leader.isPresent();
  }

  /** Whether the member's disk still exists. */
  boolean isIntact(MemberId member) {
    return claims.values().stream()
        .anyMatch(claim -> claim.member.equals(member) && !claim.destroyed);
  }

  /** Whether all that was acknowledged is on the member's disk. */
  boolean holdsEverything(MemberId member) {
    return raft.disk(member).lag == 0 && isIntact(member);
  }

  /** Whether the others could do without this disk, whatever is on its way out already. */
  boolean isSpare(FakeClaim claim) {
    return areSpare(List.of(claim));
  }

  boolean areSpare(List<FakeClaim> lost) {
    List<MemberId> members = lost.stream().map(claim -> claim.member).toList();
    return Collections.disjoint(raft.voters(), members)
        || raft.hasMajority(other ->
            !members.contains(other)
                && holdsEverything(other)
                && claims.values().stream()
                    .noneMatch(it -> it.terminating && it.member.equals(other)));
  }

  void met(Rare situation) {
    met.merge(situation, 1, Integer::sum);
  }

  /** How often each situation has occurred. */
  public Map<Rare, Integer> met() {
    return met;
  }

  public void specify(RaftClusterSpec spec) {
    resource.specify(spec);
  }

  /** Somebody sets an annotation, or removes it. */
  public void annotate(String annotation, Optional<String> value) {
    resource.annotate(annotation, value);
  }

  public Optional<String> annotation(String annotation) {
    return resource.annotation(annotation);
  }

  /** Somebody deletes a claim; the pod that runs on it keeps it. */
  public void deleteClaimUnderPod(int ordinal) {
    claim(ordinal).terminate();
  }

  /** Whether Kubernetes counts against what the StatefulSet says, not against the members. */
  boolean isScaledByHand() {
    return raft.configuration.members().stream()
        .anyMatch(member -> names.ordinal(member.name()).orElseThrow() >= pieces.replicas());
  }

  /** Lets the operator read Nodes and volumes. */
  public World showNodes() {
    informers.showNodes(true);
    return this;
  }

  public boolean isJoint() {
    return raft.configuration.isJoint();
  }

  public Configuration configuration() {
    return raft.configuration;
  }

  public Set<String> readyPods() {
    return pods.values().stream()
        .filter(this::isAvailable)
        .map(pod -> names.pod(pod.ordinal))
        .collect(Collectors.toSet());
  }

  /** How many pods the disruption controller lets be evicted now. */
  public int allowedEvictions() {
    DisruptionBudget budget = pieces.budget().orElseThrow();
    long ready = readyPods().stream().filter(name -> budget.pods().contains(name)).count();
    return Math.max(0, (int) ready - budget.minAvailable());
  }

  /** Who votes, with the disk: no two disks have the same text. */
  public List<String> disks() {
    return raft.configuration.voters().stream().map(MemberId::toString).toList();
  }

  public RaftClusterSpec spec() {
    return resource.spec();
  }

  public RaftClusterStatus status() {
    return resource.status();
  }

  public void crash(int ordinal) {
    if (pods.get(ordinal) != null) {
      pods.get(ordinal).up = false;
    }
    raft.tick();
  }

  /** The operator cannot reach the member; the others can. */
  public void silence(int ordinal) {
    silent.add(ordinal);
  }

  public void recoverAll() {
    unschedulable.clear();
    silent.clear();
    informers.catchUp();
    for (FakeNode node : nodes.all) {
      node.state = FakeNode.State.WORKING;
      node.cordoned = false;
    }
    for (FakePod pod : pods.values()) {
      pod.cutOff = false;
      pod.belief = Optional.empty();
      if (pod.hasKubelet()
          && !pod.terminating
          && pod.startsIn == 0
          && !hopeless.contains(pod.revision)) {
        pod.up = true;
        pod.problem = Optional.empty();
      }
    }
  }

  /** Of the pod template. */
  int revision() {
    return revision;
  }

  /** A newer template: pods of the former one are outdated. */
  public void newTemplate() {
    revision++;
  }

  /** The node has seen something that must never be. */
  public void violates(int ordinal, String what) {
    raft.disk(claim(ordinal).member).violations.add(what);
  }

  public void limitProblem(int ordinal, Optional<String> problem) {
    Optional.ofNullable(pods.get(ordinal)).ifPresent(pod -> pod.limitProblem = problem);
  }

  public void cannotRun(int ordinal, String why) {
    Optional.ofNullable(pods.get(ordinal)).ifPresent(pod -> pod.problem = Optional.of(why));
    crash(ordinal);
  }

  /** Somebody scales the StatefulSet by hand. */
  public void scaleByHand(int count) {
    pieces.scaleByHand(count);
    settle();
  }

  /**
   * Somebody deletes claim and pod.
   *
   * @return false when that would destroy the last copy of acknowledged writes: not done then
   */
  public boolean wipe(int ordinal) {
    FakeClaim claim = claims.get(ordinal);
    if (claim == null || !isSpare(claim)) {
      return false;
    }
    met(Rare.WIPED);
    if (raft.configuration.isVoter(claim.member) && raft.configuration.isJoint()) {
      met(Rare.WIPED_IN_JOINT);
    }
    pods.remove(ordinal);
    claims.remove(ordinal);
    settle();
    return true;
  }

  /** A person reads in the status which cluster it is. */
  String recoveryOrder(String member) {
    return member + "/" + recordedClusterId();
  }

  /** A member has gone on alone, and the order for it went before the status said so. */
  Optional<String> orderThatWasLost() {
    String recorded = recordedClusterId();
    return recorded.isEmpty()
        ? Optional.empty()
        : raft.clusterId
            .filter(actual -> !actual.toString().equals(recorded))
            .map(_ -> recoveryOrder(raft.configuration.voters().first().name()));
  }

  private String recordedClusterId() {
    return Optional.ofNullable(status()).map(RaftClusterStatus::clusterId).orElse("");
  }

  /** Somebody deletes what is left of a cluster that one member has gone on without. */
  void wipeForeign() {
    wipeAll(claim -> raft.isForeign(claim.member));
  }

  void wipeAll(Predicate<FakeClaim> unwanted) {
    List.copyOf(claims.entrySet()).stream()
        .filter(entry -> unwanted.test(entry.getValue()))
        .forEach(entry -> {
          pods.remove(entry.getKey());
          claims.remove(entry.getKey());
        });
  }

  public void moveLeader(int choice) {
    var candidates =
        raft.voters().stream()
            .filter(this::isLive)
            .filter(member -> raft.disk(member).lag == 0)
            .toList();
    if (raft.leader.isPresent() && !candidates.isEmpty()) {
      raft.leader = Optional.of(candidates.get(choice % candidates.size()));
      raft.term++;
    }
  }

  // ---- What tests ask --------------------------------------------------------------------

  public List<String> effects() {
    return raft.effects;
  }

  public List<String> learners() {
    return raft.configuration.learners().stream().map(MemberId::name).toList();
  }

  public List<String> voters() {
    return raft.configuration.voters().stream().map(MemberId::name).toList();
  }

  public List<String> leftOver() {
    return claims.keySet().stream()
        .filter(ordinal -> ordinal >= spec().replicas())
        .map(names::claim)
        .toList();
  }

  public int podCount() {
    return pods.size();
  }

  public Optional<Integer> maxUnavailable() {
    return pieces.budget().map(DisruptionBudget::maxUnavailable);
  }

  public String leader() {
    return raft.leader.map(MemberId::name).orElse("");
  }

  @Override
  public String toString() {
    return "replicas %s, pods %s, %s, index %d, leader %s, effects %s"
        .formatted(
            pieces.replicas(), pods.keySet(), raft.configuration, raft.index, leader(), effects());
  }
}
