package sys.storage.raftcluster.operator.pass.plan;

import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.claim;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.members;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.peer;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.pod;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import sys.storage.harness.fixtures.Statuses;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.TransferStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;
import sys.storage.raftcluster.operator.pass.observe.ObservedRollout;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.pass.observe.RecordedStatus;
import sys.storage.raftcluster.operator.pass.plan.SceneObjects.Mark;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * An observation written down as a test needs it. Starts as a healthy cluster of three, led by
 * demo-0, in which nothing is to be done; each method changes one fact.
 */
final class Scene extends Wishes {

  static final UUID CLUSTER = new UUID(42, 0);
  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private Map<String, String> unlabelled = Map.of();
  private Set<String> misrouted = Set.of();
  private final SortedMap<Integer, ObservedPod> pods = new TreeMap<>();
  private final SortedMap<Integer, ObservedClaim> claims = new TreeMap<>();
  private final SortedMap<Integer, LookupResult<NodeStatus>> nodes = new TreeMap<>();
  private final Set<MemberId> lagging = new TreeSet<>();
  private final Set<MemberId> silent = new TreeSet<>();
  private final Set<ManagedObject> wrong = EnumSet.noneOf(ManagedObject.class);
  private SortedSet<MemberId> voters = members(0, 1, 2);
  private SortedSet<MemberId> outgoing = members();
  private SortedSet<MemberId> learners = members();
  private int leader;
  private final List<TransferStatus> transfers = new ArrayList<>();
  private boolean hasLeader = true;
  private boolean committed = true;
  private int replicas = 3;
  private Optional<DisruptionBudget> budget = Optional.empty();
  private boolean bootstrapped = true;
  private boolean growthRefused;
  private final SortedSet<String> former = new TreeSet<>();
  private UUID led = CLUSTER;
  private Optional<UUID> recordedId = Optional.of(CLUSTER);
  private Optional<Instant> lastStart = Optional.empty();
  private ReconfigStep shown = ReconfigStep.NONE;

  private final Set<String> ofSpecImage = new HashSet<>();

  @Override
  Scene itself() {
    return this;
  }

  Scene() {
    for (int i = 0; i < 3; i++) {
      running(i);
    }
  }

  Scene statefulSetOf(int count) {
    replicas = count;
    return this;
  }

  /** Pod, claim and a node that is an active member. */
  Scene running(int ordinal) {
    return node(ordinal, member(ordinal), NodeStatus.ACTIVE, Optional.of(CLUSTER));
  }

  /** Pod, claim and a node whose disk is empty. */
  Scene blank(int ordinal, MemberId id) {
    return node(ordinal, id, NodeStatus.BLANK, Optional.empty());
  }

  Scene removed(int ordinal) {
    return node(ordinal, member(ordinal), NodeStatus.REMOVED, Optional.of(CLUSTER));
  }

  Scene ofAnotherCluster(int ordinal) {
    return node(ordinal, member(ordinal), NodeStatus.ACTIVE, Optional.of(new UUID(43, 0)));
  }

  /** The disk is a copy, with a log that ends there. */
  Scene copy(int ordinal, long lastIndex) {
    running(ordinal);
    nodes.put(
        ordinal, new LookupResult.Value<>(SceneObjects.copy(member(ordinal), CLUSTER, lastIndex)));
    return this;
  }

  private Scene node(int ordinal, MemberId id, String state, Optional<UUID> cluster) {
    pods.put(ordinal, pod(ordinal, Readiness.STEADY, false, Optional.empty()));
    claims.put(ordinal, claim(ordinal));
    nodes.put(ordinal, new LookupResult.Value<>(answer(id, state, cluster, List.of(), "follower")));
    return this;
  }

  private Scene active(int ordinal, UUID cluster, String role, ConfigurationView own) {
    nodes.put(
        ordinal,
        new LookupResult.Value<>(
            status(
                member(ordinal), NodeStatus.ACTIVE, Optional.of(cluster), List.of(), role, own)));
    return this;
  }

  Scene sends(TransferStatus transfer) {
    transfers.add(transfer);
    return this;
  }

  Scene runsSpecImage(int ordinal) {
    ofSpecImage.add(Wishes.NAMES.pod(ordinal));
    return this;
  }

  /** The member is in this state, and its release supports this feature level. */
  Scene ofLevel(int ordinal, String state, int level) {
    nodes.put(
        ordinal,
        new LookupResult.Value<>(
            SceneObjects.voter(
                member(ordinal),
                state,
                CLUSTER,
                100,
                Optional.of(new NodeStatus.FeatureLevel(level, level)),
                Optional.empty())));
    return this;
  }

  Scene silentNode(int ordinal) {
    nodes.put(ordinal, new LookupResult.Unreachable<>("connection refused"));
    silent.add(member(ordinal));
    return this;
  }

  /** The operator gets no answer from the node, but the leader still hears from it. */
  Scene heardOnlyByLeader(int ordinal) {
    nodes.put(ordinal, new LookupResult.Unreachable<>("timed out"));
    return this;
  }

  Scene noPod(int ordinal) {
    pods.remove(ordinal);
    nodes.remove(ordinal);
    return this;
  }

  Scene noClaim(int ordinal) {
    claims.remove(ordinal);
    return this;
  }

  Scene claimTerminates(int ordinal) {
    claims.put(ordinal, claim(ordinal, Mark.TERMINATING));
    return this;
  }

  /** Somebody deleted the claim, and the pod still runs on it. */
  Scene claimDeletedUnderPod(int ordinal) {
    claims.put(ordinal, claim(ordinal, Mark.TERMINATING, Mark.HELD));
    return this;
  }

  /** The volume of the claim is gone. */
  Scene claimLost(int ordinal) {
    claims.put(ordinal, claim(ordinal, Mark.LOST));
    return this;
  }

  /** The node has been made the only voter of another cluster. */
  Scene wentOnAlone(int ordinal, UUID cluster) {
    return active(
        ordinal,
        cluster,
        NodeStatus.LEADER,
        ConfigurationView.of(101, true, Configuration.of(members(ordinal))));
  }

  /** The members follow the leader of this cluster. */
  Scene follows(UUID cluster, int... ordinals) {
    for (int ordinal : ordinals) {
      node(ordinal, member(ordinal), NodeStatus.ACTIVE, Optional.of(cluster));
    }
    return this;
  }

  /** The leader leads this cluster. */
  Scene inCluster(UUID cluster) {
    led = cluster;
    return this;
  }

  /** The kubelet says that the pod is not ready. */
  Scene notReady(int ordinal) {
    pods.put(ordinal, pod(ordinal, Readiness.LOST, false, Optional.empty()));
    return this;
  }

  /** A deleted pod whose machine has not confirmed that it stopped. */
  Scene endingPod(int ordinal) {
    ObservedPod running = Objects.requireNonNull(pods.get(ordinal));
    pods.put(
        ordinal,
        new ObservedPod(
            running.name(),
            ordinal,
            running.uid(),
            running.address(),
            Readiness.LOST,
            true,
            running.outdated(),
            running.problem()));
    return this;
  }

  Scene inheritedClaim(int ordinal) {
    claims.put(ordinal, claim(ordinal, Mark.INHERITED));
    return this;
  }

  Scene outdated(int ordinal) {
    pods.put(ordinal, pod(ordinal, Readiness.STEADY, true, Optional.empty()));
    return this;
  }

  /** The pod is on this way to serving; Kubernetes names no problem. */
  Scene pods(Readiness readiness, boolean outdated, int... ordinals) {
    for (int ordinal : ordinals) {
      pods.put(ordinal, pod(ordinal, readiness, outdated, Optional.empty()));
    }
    return this;
  }

  Scene outdated(int ordinal, PodProblem problem) {
    pods.put(ordinal, pod(ordinal, Readiness.STEADY, true, Optional.of(problem)));
    return this;
  }

  Scene broken(int ordinal, boolean outdated) {
    pods.put(
        ordinal,
        pod(
            ordinal,
            Readiness.DOWN,
            outdated,
            Optional.of(new PodProblem(PodProblem.Kind.IMAGE_PULL_FAILED, "no such image"))));
    return silentNode(ordinal);
  }

  Scene crashed(int ordinal, Readiness readiness, boolean outdated) {
    var problem = new PodProblem(PodProblem.Kind.NODE_FAILS, "exited with code 1");
    pods.put(ordinal, pod(ordinal, readiness, outdated, Optional.of(problem)));
    return silentNode(ordinal);
  }

  /** It failed once, runs again, and its node answers. */
  Scene outdatedAndFailedBefore(int ordinal) {
    pods.put(
        ordinal,
        pod(
            ordinal,
            Readiness.LOST,
            true,
            Optional.of(new PodProblem(PodProblem.Kind.NODE_FAILS, "it ended with 3"))));
    return this;
  }

  Scene smallClaim(int ordinal) {
    claims.put(ordinal, claim(ordinal, Mark.SMALL));
    return this;
  }

  Scene growthWasRefused() {
    growthRefused = true;
    return this;
  }

  Scene leftOver(String object) {
    former.add(object);
    return this;
  }

  Scene voters(int... ordinals) {
    voters = members(ordinals);
    return this;
  }

  Scene joint(int[] from, int[] to) {
    outgoing = members(from);
    voters = members(to);
    return this;
  }

  Scene learner(MemberId id) {
    learners.add(id);
    return this;
  }

  Scene lags(MemberId id) {
    lagging.add(id);
    return this;
  }

  /** The leader does not hear from the member. */
  Scene notHeard(MemberId id) {
    silent.add(id);
    return this;
  }

  /** The node still holds the joint configuration of these outgoing voters. */
  Scene stillJoint(int ordinal, int[] from, int[] to) {
    var own = new Configuration(members(to), members(from), members(), members());
    return active(ordinal, CLUSTER, "follower", ConfigurationView.of(9, true, own));
  }

  /** The node goes by this list, whatever the leader has. */
  Scene goesBy(int ordinal, int... list) {
    pods.put(ordinal, pod(ordinal, Readiness.STEADY, false, Optional.empty()));
    claims.put(ordinal, claim(ordinal));
    return active(
        ordinal,
        CLUSTER,
        "follower",
        ConfigurationView.of(10, true, Configuration.of(members(list))));
  }

  Scene ledBy(int ordinal) {
    leader = ordinal;
    return this;
  }

  Scene leaderless() {
    hasLeader = false;
    return this;
  }

  Scene uncommitted() {
    committed = false;
    return this;
  }

  Scene notBootstrapped() {
    bootstrapped = false;
    hasLeader = false;
    for (int i = 0; i < 3; i++) {
      blank(i, member(i));
    }
    return this;
  }

  /** The resource is new, whatever its nodes are. */
  Scene bootstrapNotRecorded() {
    bootstrapped = false;
    return this;
  }

  Scene clusterIdNotRecorded() {
    recordedId = Optional.empty();
    return this;
  }

  Scene recordedAs(UUID id) {
    recordedId = Optional.of(id);
    return this;
  }

  Scene shows(ReconfigStep step) {
    shown = step;
    return this;
  }

  Scene lastStartSecondsAgo(long seconds) {
    lastStart = Optional.of(NOW.minusSeconds(seconds));
    return this;
  }

  Scene wrong(ManagedObject... pieces) {
    wrong.addAll(List.of(pieces));
    return this;
  }

  Scene mislabelled(String pod) {
    misrouted = Set.of(pod);
    return withoutUsersLabels(pod);
  }

  Scene withoutUsersLabels(String pod) {
    unlabelled = Map.of(pod, "1");
    return this;
  }

  /** The budget protects all pods of the StatefulSet. */
  Scene maxUnavailable(int count) {
    return budget(Plans.budget(replicas, count));
  }

  /** Without a call of this method, the scene has no budget that the planner could change. */
  Scene budget(DisruptionBudget present) {
    budget = Optional.of(present);
    return this;
  }

  Action plan() {
    return Planner.plan(desired(), observation(), NOW);
  }

  Observation observation() {
    var answers = new TreeMap<>(nodes);
    LookupResult<NodeStatus> seenLeader = new LookupResult.Unreachable<>("no node leads");
    if (hasLeader) {
      NodeStatus status =
          Statuses.withTransfers(
              answer(
                  member(leader), NodeStatus.ACTIVE, Optional.of(led), peers(), NodeStatus.LEADER),
              transfers);
      answers.put(leader, new LookupResult.Value<>(status));
      seenLeader = new LookupResult.Value<>(status);
    }
    Map<ManagedObject, String> differing = new EnumMap<>(ManagedObject.class);
    wrong.forEach(piece -> differing.put(piece, "altered"));
    return new Observation(
        new RecordedStatus(
            recordedId,
            bootstrapped,
            lastStart,
            shown,
            growthRefused,
            Set.of(),
            Optional.empty(),
            0),
        new ObservedWorkload(
            Optional.of(replicas),
            budget,
            Optional.empty(),
            Map.of(),
            differing,
            Map.of(),
            Map.of(),
            unlabelled,
            former,
            AdminSecrets.NONE,
            ObservedTls.PLAIN,
            ObservedPrimary.NONE,
            new ObservedRollout(
                false, Map.of(), Optional.empty(), misrouted, Set.of(), ofSpecImage),
            Optional.empty()),
        pods,
        claims,
        answers,
        seenLeader,
        List.of(),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  private List<NodeStatus.Peer> peers() {
    var result = new ArrayList<NodeStatus.Peer>();
    for (MemberId id : configuration().members()) {
      if (!id.equals(member(leader))) {
        boolean active = !silent.contains(id);
        result.add(peer(id, active, active && !lagging.contains(id)));
      }
    }
    return result;
  }

  private Configuration configuration() {
    return new Configuration(voters, outgoing, learners, members());
  }

  private NodeStatus answer(
      MemberId id, String state, Optional<UUID> cluster, List<NodeStatus.Peer> peers, String role) {
    Configuration own = state.equals(NodeStatus.BLANK) ? Configuration.EMPTY : configuration();
    return status(id, state, cluster, peers, role, ConfigurationView.of(10, committed, own));
  }
}
