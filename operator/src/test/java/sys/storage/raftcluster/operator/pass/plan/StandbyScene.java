package sys.storage.raftcluster.operator.pass.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.harness.fixtures.Statuses;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.ObservedRollout;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;

/** A {@link Scene} with a role. Starts as an ordinary cluster whose spec has just got replicaOf. */
final class StandbyScene {

  static final PrimaryAccess ACCESS = PrimaryAccess.of("v2", List.of("http://primary:8080"));

  private final Scene scene;
  private final Map<String, String> stored = new HashMap<>();
  private final Map<String, ObservedPrimary.Failure> failing = new HashMap<>();
  private LookupResult<PrimaryAccess> access = new LookupResult.Value<>(ACCESS);
  private NodeStatus.FeatureLevel level = new NodeStatus.FeatureLevel(14, 14);
  private boolean asked = true;
  private String role = StandbyStatus.PRIMARY;
  private long roleVersion;
  private long revision;
  private Optional<StandbyStatus.Copying> copying = Optional.empty();
  private Optional<StandbyStatus.Promotion> promotion = Optional.empty();
  private Optional<StandbyStatus.Diverged> diverged = Optional.empty();

  StandbyScene(Scene scene) {
    this.scene = scene;
  }

  StandbyScene() {
    this(new Scene());
  }

  StandbyScene withoutReplicaOf() {
    asked = false;
    access = ObservedPrimary.NONE.access();
    return this;
  }

  StandbyScene ofEtcd() {
    access = new LookupResult.Value<>(ACCESS.toEtcd());
    return this;
  }

  StandbyScene atRevision(long other) {
    revision = other;
    return this;
  }

  StandbyScene switching(String state, String step, boolean writesStopped) {
    return switching(
        state,
        new StandbyStatus.EtcdSwitch(step, writesStopped, Optional.empty(), Optional.empty()));
  }

  StandbyScene switching(String state, StandbyStatus.EtcdSwitch reported) {
    var etcd = Optional.of(reported);
    copying =
        Optional.of(
            new StandbyStatus.Copying(
                state, "the leader's words", Optional.of(5L), 0, etcd, Optional.empty()));
    return ofEtcd().atRevision(50).role(StandbyStatus.PROMOTING).allStore();
  }

  StandbyScene withoutSecret() {
    access = new LookupResult.Unreachable<>("the Secret does not exist");
    return this;
  }

  StandbyScene stores(String version, int... ordinals) {
    for (int ordinal : ordinals) {
      stored.put(Wishes.NAMES.pod(ordinal), version);
    }
    return this;
  }

  StandbyScene allStore() {
    return stores(ACCESS.version(), 0, 1, 2);
  }

  StandbyScene fails(String call, boolean postponed) {
    failing.put(call, new ObservedPrimary.Failure("it says no", postponed));
    return this;
  }

  StandbyScene level(int present, int highest) {
    level = new NodeStatus.FeatureLevel(present, highest);
    return this;
  }

  StandbyScene role(String other) {
    role = other;
    roleVersion = 4;
    return this;
  }

  StandbyScene copying(String state, long millis) {
    copying =
        Optional.of(
            new StandbyStatus.Copying(
                state,
                state + " " + millis,
                Optional.of(millis),
                9,
                Optional.empty(),
                Optional.empty()));
    return role(StandbyStatus.STANDBY).allStore();
  }

  StandbyScene promoted(boolean lossless, boolean formerFenced) {
    promotion = Optional.of(new StandbyStatus.Promotion(50, lossless, formerFenced));
    return role(StandbyStatus.PRIMARY);
  }

  StandbyScene diverged(long after, long last) {
    diverged = Optional.of(new StandbyStatus.Diverged(after, last));
    return this;
  }

  Action plan() {
    return Planner.plan(desired(), observation(), Scene.NOW);
  }

  DesiredState desired() {
    DesiredState it = scene.desired();
    return new DesiredState(
        it.names(),
        it.replicas(),
        it.safetyMode(),
        it.maxParallel(),
        it.startInterval(),
        it.storageBytes(),
        it.paused(),
        it.retainStorage(),
        it.restores(),
        it.requests(),
        0,
        asked,
        DesiredVolumes.ANY,
        Optional.empty(),
        it.cooldown());
  }

  Observation observation() {
    Observation seen = scene.observation();
    ObservedWorkload it = seen.workload();
    var nodes = new TreeMap<>(seen.nodes());
    nodes.replaceAll((_, node) -> withRole(node));
    return new Observation(
        seen.recorded(),
        new ObservedWorkload(
            it.replicas(),
            it.budget(),
            it.notCreated(),
            it.versions(),
            it.wrong(),
            it.givenUp(),
            it.taken(),
            it.unlabelled(),
            it.former(),
            it.adminSecrets(),
            it.tls(),
            new ObservedPrimary(access, failing),
            ObservedRollout.COMPLETE,
            Optional.empty()),
        seen.pods(),
        seen.claims(),
        nodes,
        withRole(seen.leader()),
        List.of(),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  private LookupResult<NodeStatus> withRole(LookupResult<NodeStatus> node) {
    if (!(node instanceof LookupResult.Value<NodeStatus>(NodeStatus it))) {
      return node;
    }
    Optional<String> version = Optional.ofNullable(stored.get(it.member().name()));
    return new LookupResult.Value<>(
        Statuses.withStandby(
            new NodeStatus(
                it.member(),
                it.state(),
                it.clusterId(),
                it.role(),
                it.term(),
                it.leader(),
                it.configuration(),
                it.operatorEpoch(),
                it.commitIndex(),
                it.appliedIndex(),
                it.durableIndex(),
                it.lastIndex(),
                it.lastTerm(),
                it.snapshotIndex(),
                revision,
                it.peers(),
                it.mode(),
                it.violations(),
                Optional.of(level),
                it.full(),
                it.tls(),
                it.copy(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            new StandbyStatus(
                role, roleVersion, roleVersion / 2, version, copying, promotion, diverged)));
  }

  StandbyScene switchedFromEtcd() {
    StandbyScene scene = promoted(true, true);
    promotion =
        Optional.of(
            new StandbyStatus.Promotion(50, true, true, Optional.of(51L), Optional.empty()));
    return scene;
  }

  StandbyScene findsEtcdAt(String url) {
    promotion =
        Optional.of(
            new StandbyStatus.Promotion(50, true, true, Optional.of(51L), Optional.of(url)));
    return role(StandbyStatus.PRIMARY);
  }
}
