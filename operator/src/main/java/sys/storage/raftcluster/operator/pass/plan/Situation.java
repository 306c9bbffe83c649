package sys.storage.raftcluster.operator.pass.plan;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.NodeStatus.Peer;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/**
 * An observation of a cluster that has a leader, and the facts that the planner derives from it.
 * This class makes no decisions.
 */
public final class Situation {

  private final DesiredState desired;
  private final Observation seen;
  private final NodeStatus leader;
  private final Instant now;
  private final Configuration configuration;
  private final UUID clusterId;
  private final List<MemberJoinState> ordinalStates;

  /**
   * @throws IllegalArgumentException when the leader reports no cluster id
   */
  public Situation(DesiredState desired, Observation seen, NodeStatus leader, Instant now) {
    this.desired = desired;
    this.seen = seen;
    this.leader = leader;
    this.now = now;
    this.configuration = leader.configuration().configuration();
    this.clusterId =
        leader
            .clusterId()
            .orElseThrow(() ->
                new IllegalArgumentException("leader " + leader.member() + " has no cluster"));
    this.ordinalStates = ordinalStates();
  }

  public DesiredState desired() {
    return desired;
  }

  public Observation seen() {
    return seen;
  }

  public NodeStatus leader() {
    return leader;
  }

  public Instant now() {
    return now;
  }

  public UUID clusterId() {
    return clusterId;
  }

  public Configuration configuration() {
    return configuration;
  }

  /** The state of each desired ordinal, in order. */
  public List<MemberJoinState> desiredOrdinals() {
    return ordinalStates;
  }

  /** The leader as the addressee of a call. */
  Action.Addressee addressee() {
    return addressee(leader);
  }

  /** A member of any cluster as the addressee of a call. */
  Action.Addressee addressee(NodeStatus node) {
    MemberId id = node.member().id();
    String address = seen.podOf(id).flatMap(ObservedPod::address).orElse("");
    return new Action.Addressee(
        id.name(), address, node.clusterId().orElseThrow(), node.configuration().index());
  }

  /** The active voters: the leader and the voters that it hears from. */
  public Set<MemberId> live() {
    return voters(Peer::active);
  }

  /**
   * The active voters that have also caught up with the leader. Only these count as healthy when
   * the operator decides whether another voter may be restarted.
   */
  public Set<MemberId> caughtUp() {
    return voters(peer -> peer.active() && peer.caughtUp());
  }

  /** Whether the voter has caught up, answers, and is about to lose neither pod nor disk. */
  boolean isHealthy(MemberId voter) {
    return caughtUp().contains(voter)
        && seen.active().anyMatch(node -> node.member().id().equals(voter))
        && seen.podOf(voter)
            .filter(pod -> pod.readiness() == Readiness.STEADY && !pod.terminating())
            .map(pod -> seen.claims().get(pod.ordinal()))
            .filter(claim -> !claim.terminating() && !claim.lost())
            .isPresent();
  }

  private Set<MemberId> voters(Predicate<Peer> condition) {
    var result =
        leader.peers().stream()
            .filter(condition)
            .map(peer -> peer.member().id())
            .filter(configuration::isVoter)
            .collect(Collectors.toCollection(TreeSet::new));
    if (configuration.isVoter(leader.member().id())) {
      result.add(leader.member().id());
    }
    return result;
  }

  /** The leader's view of another member. */
  public Optional<Peer> peer(MemberId member) {
    return leader.peers().stream().filter(peer -> peer.member().id().equals(member)).findFirst();
  }

  /**
   * Whether the operator changes the voters by sending the new list directly to each node,
   * bypassing the Raft log. The operator does so in mode unsafe-early-vote, which exists to
   * demonstrate how such changes fail. A new cluster still grows from its first voter through the
   * log, so that the demonstration starts from a healthy cluster.
   */
  boolean goesByLists() {
    return desired.safetyMode() == SafetyMode.UNSAFE_EARLY_VOTE && !isBootstrapping();
  }

  /** Whether a membership change has begun and is not over. */
  boolean changeUnderWay() {
    return seen.recorded().shownStep() != ReconfigStep.NONE || (!goesByLists() && anyLearner());
  }

  private boolean anyLearner() {
    return ordinalStates.stream()
        .anyMatch(state ->
            state instanceof MemberJoinState.Ready || state instanceof MemberJoinState.CatchingUp);
  }

  /** Whether the next step starts a membership change that counts against the rate limit. */
  boolean startsChange() {
    return !changeUnderWay() && !isBootstrapping();
  }

  /**
   * Returns the best next leader among the candidates: the active, caught-up voter with the longest
   * log. A voter that {@linkplain #staysInPlace stays in place} is preferred.
   */
  Optional<MemberId> transferTarget(Collection<MemberId> candidates) {
    return leader.peers().stream()
        .filter(peer -> peer.active() && peer.caughtUp())
        .filter(peer -> configuration.voters().contains(peer.member().id()))
        .filter(peer -> candidates.contains(peer.member().id()))
        .max(
            Comparator.comparing((Peer peer) -> staysInPlace(peer.member().id()))
                .thenComparingLong(Peer::matchIndex)
                .thenComparing(peer -> peer.member().id(), Comparator.reverseOrder()))
        .map(peer -> peer.member().id());
  }

  /**
   * Whether the member's pod is not terminating, and its Kubernetes node is not cordoned or lost.
   */
  boolean staysInPlace(MemberId member) {
    return seen.podOf(member).filter(pod -> !pod.terminating()).isPresent()
        && !seen.topology().isOnLeavingNode(member.name());
  }

  /** Whether a future voter is still receiving the log. */
  boolean anyCatchingUp() {
    return ordinalStates.stream().anyMatch(MemberJoinState.CatchingUp.class::isInstance);
  }

  /** Whether the cluster is still growing from its first voter. That growth is not rate-limited. */
  boolean isBootstrapping() {
    return configuration.voters().size() == 1 && seen.recorded().lastStart().isEmpty();
  }

  /**
   * Returns the reachable members that have not learned the current configuration. There are two
   * kinds: voters that still report the joint or an older configuration, and removed members that
   * still consider themselves voters.
   *
   * <p>A voter that lags behind the leader is left out. The new configuration is committed without
   * that voter, and waiting for the voter could block its own replacement.
   */
  SortedSet<MemberId> unaware() {
    var result = new TreeSet<MemberId>();
    seen.answering().filter(this::isUnaware).forEach(node -> result.add(node.member().id()));
    return result;
  }

  private boolean isUnaware(NodeStatus node) {
    if (!isActiveHere(node)) {
      return false;
    }
    MemberId id = node.member().id();
    Configuration own = node.configuration().configuration();
    if (!configuration.contains(id)) {
      return own.isVoter(id);
    }
    return configuration.voters().contains(id)
        && peer(id).map(Peer::caughtUp).orElse(false)
        && node.configuration().index() < leader.configuration().index()
        && (own.isJoint() || !own.voters().equals(configuration.voters()));
  }

  /** Reachable members of this cluster that its configuration does not name any more. */
  SortedSet<MemberId> removed() {
    var result = new TreeSet<MemberId>();
    seen.answering()
        .filter(node -> node.clusterId().equals(leader.clusterId()))
        .map(node -> node.member().id())
        .filter(id -> !configuration.contains(id))
        .forEach(result::add);
    return result;
  }

  private List<MemberJoinState> ordinalStates() {
    var found = new ArrayList<MemberJoinState>();
    for (int ordinal = 0; ordinal < desired.replicas(); ordinal++) {
      found.add(ordinalState(ordinal));
    }
    return List.copyOf(found);
  }

  private MemberJoinState ordinalState(int ordinal) {
    String name = desired.names().pod(ordinal);
    Optional<NodeStatus> answer = seen.node(ordinal);
    ObservedPod pod = seen.pods().get(ordinal);
    if (answer.isEmpty() || (pod != null && pod.terminating())) {
      return silent(ordinal, name);
    }
    NodeStatus node = answer.get();
    MemberId id = node.member().id();
    if (configuration.voters().contains(id)) {
      return new MemberJoinState.Voting(ordinal, id);
    }
    if (configuration.learners().contains(id)) {
      // The configuration lists this learner, but its node may still report that it was removed.
      // That happens if the member was removed and added again before it heard of either change. A
      // node retires permanently when it learns of its removal, so its disk is stale.
      return node.state().equals(NodeStatus.REMOVED)
          ? new MemberJoinState.Stale(ordinal, id)
          : learner(ordinal, id);
    }
    if (node.state().equals(NodeStatus.BLANK)) {
      return goesByLists()
          ? new MemberJoinState.Ready(ordinal, id)
          : new MemberJoinState.Blank(ordinal, id);
    }
    if (goesByLists() && isActiveHere(node)) {
      return new MemberJoinState.Voting(ordinal, id); // the leader does not know this voter yet
    }
    return node.clusterId().equals(leader.clusterId())
        ? new MemberJoinState.Stale(ordinal, id)
        : new MemberJoinState.Foreign(ordinal, id);
  }

  /**
   * Returns the state of an ordinal whose node does not answer. The node's disk is unknown, so the
   * node is assumed to be the member that has its name in the configuration.
   */
  private MemberJoinState silent(int ordinal, String name) {
    // If a learner and a voter share the name, the learner is replacing the voter. Prefer the
    // learner, because it has the newer disk.
    Optional<MemberId> learner = named(configuration.learners(), name);
    if (learner.isPresent()) {
      return learner(ordinal, learner.get());
    }
    Optional<MemberId> voter = named(configuration.voters(), name);
    if (voter.isPresent()) {
      return new MemberJoinState.Voting(ordinal, voter.get());
    }
    Optional<MemberId> listed = goesByLists() ? listed(name) : Optional.empty();
    if (listed.isPresent()) {
      return new MemberJoinState.Voting(ordinal, listed.get());
    }
    LookupResult<NodeStatus> answer = seen.nodes().get(ordinal);
    return new MemberJoinState.Absent(
        ordinal,
        answer instanceof LookupResult.Unreachable<NodeStatus>(String why)
            ? why
            : answer == null ? "its pod does not exist" : "its pod is terminating");
  }

  /**
   * Looks for a voter of this name in the configuration of every active node. In mode
   * unsafe-early-vote, the nodes receive the new voters one by one, so another node may know a
   * voter that the leader does not know yet.
   */
  private Optional<MemberId> listed(String name) {
    return seen.answering()
        .filter(this::isActiveHere)
        .flatMap(node -> named(node.configuration().configuration().voters(), name).stream())
        .findFirst();
  }

  /** Whether the node takes part in the leader's cluster. */
  boolean isActiveHere(NodeStatus node) {
    return node.state().equals(NodeStatus.ACTIVE) && node.clusterId().equals(leader.clusterId());
  }

  private MemberJoinState learner(int ordinal, MemberId id) {
    Optional<Peer> peer = peer(id);
    return peer.map(Peer::caughtUp).orElse(false)
        ? new MemberJoinState.Ready(ordinal, id)
        : new MemberJoinState.CatchingUp(ordinal, id, peer.map(Peer::active).orElse(false));
  }

  /** Whether the member's name is that of a read replica. */
  public boolean isReadReplica(MemberId member) {
    return desired.names().readOrdinal(member.name()).isPresent();
  }

  static Optional<MemberId> named(Set<MemberId> members, String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** Returns the members' names for a message. */
  static String names(Collection<MemberId> members) {
    return members.stream().map(MemberId::name).collect(joining(", "));
  }
}
