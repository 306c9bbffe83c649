package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * Asks all members for their status in parallel, and then asks the leader for a view that a quorum
 * has confirmed. Decisions rely only on the leader's view. A follower's view, or one that was
 * polled earlier, may be stale (strimzi #10941).
 */
public final class NodeObserver {

  private final AdminClients nodes;
  private final Executor threads;

  /**
   * Creates the observer.
   *
   * @param threads runs the status requests; should provide one thread per member
   */
  public NodeObserver(AdminClients nodes, Executor threads) {
    this.nodes = nodes;
    this.threads = threads;
  }

  /** Blocks until each member has answered or its request has failed. */
  public Observation observe(RecordedStatus recorded, KubernetesObjects objects)
      throws InterruptedException {
    AdminClients known = objects.workload().reach(nodes);
    SortedMap<Integer, Future<LookupResult<NodeStatus>>> asked =
        ask(known, recorded, objects.pods());
    SortedMap<Integer, Future<LookupResult<NodeStatus>>> replicas =
        ask(known, recorded, objects.readReplicas());
    SortedMap<Integer, LookupResult<NodeStatus>> answers = await(asked);
    return new Observation(
        recorded,
        objects.workload(),
        objects.pods(),
        objects.claims(),
        answers,
        leader(known, recorded, objects.pods(), answers),
        await(replicas).entrySet().stream()
            .map(answer ->
                new ObservedReplica(
                    Objects.requireNonNull(objects.readReplicas().get(answer.getKey())),
                    answer.getValue()))
            .toList(),
        objects.topology(),
        objects.storage());
  }

  /** Asks only the leader of an earlier observation, which must confirm that it still leads. */
  public LookupResult<NodeStatus> askAgain(Observation earlier, NodeStatus leader) {
    return confirmed(earlier.workload().reach(nodes), earlier.pods(), leader);
  }

  private SortedMap<Integer, Future<LookupResult<NodeStatus>>> ask(
      AdminClients known, RecordedStatus recorded, SortedMap<Integer, ObservedPod> pods) {
    var asked = new TreeMap<Integer, Future<LookupResult<NodeStatus>>>();
    pods.forEach((ordinal, pod) -> {
      var question = new FutureTask<>(() -> usable(recorded, pod, ask(known, pod)));
      threads.execute(question);
      asked.put(ordinal, question);
    });
    return asked;
  }

  private static SortedMap<Integer, LookupResult<NodeStatus>> await(
      SortedMap<Integer, Future<LookupResult<NodeStatus>>> asked) throws InterruptedException {
    var answers = new TreeMap<Integer, LookupResult<NodeStatus>>();
    for (Map.Entry<Integer, Future<LookupResult<NodeStatus>>> entry : asked.entrySet()) {
      answers.put(entry.getKey(), await(entry.getValue()));
    }
    return answers;
  }

  private static LookupResult<NodeStatus> await(Future<LookupResult<NodeStatus>> answer)
      throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      return new LookupResult.Unreachable<>("the status request failed: " + e.getCause());
    }
  }

  /**
   * Discards the answer of a terminating pod, because no step may rely on that member. The process
   * runs on if its kubelet hangs, so two answers still matter: that of a leader, and that of a
   * former member, which must be fenced.
   */
  private static LookupResult<NodeStatus> usable(
      RecordedStatus recorded, ObservedPod pod, LookupResult<NodeStatus> answer) {
    boolean matters =
        recorded.bootstrapped()
            && answer
                .asOptional()
                .filter(node -> node.state().equals(NodeStatus.ACTIVE))
                .filter(node -> node.isLeader() || !node.clusterId().equals(recorded.clusterId()))
                .isPresent();
    return !pod.terminating() || matters
        ? answer
        : new LookupResult.Unreachable<>("its pod is terminating");
  }

  private static LookupResult<NodeStatus> ask(AdminClients nodes, ObservedPod pod) {

    if (pod.address().isEmpty()) {
      return new LookupResult.Unreachable<>(
          pod.problem().map(PodProblem::text).orElse("its pod has no address yet"));
    }
    String address = pod.address().get();
    return seen(
        pod,
        nodes
            .whyNoMemberAt(address)
            .<Answer<NodeStatus>>map(Answer.Unreachable::new)
            .orElseGet(() -> nodes.at(address).status(false)));
  }

  private static LookupResult<NodeStatus> seen(ObservedPod pod, Answer<NodeStatus> answer) {
    return switch (answer) {
      case Answer.Ok<NodeStatus>(NodeStatus status) ->
          status.member().name().equals(pod.name())
              ? new LookupResult.Value<>(status)
              : new LookupResult.Unreachable<>(
                  "a different member, " + status.member().name() + ", answers at its address");
      case Answer.Refused<NodeStatus>(var problem) ->
          new LookupResult.Unreachable<>(problem.detail());
      case Answer.Unreachable<NodeStatus>(String reason) ->
          new LookupResult.Unreachable<>(
              pod.problem().map(PodProblem::text).orElse(reason + adviceFor(pod)));
    };
  }

  private static LookupResult<NodeStatus> leader(
      AdminClients nodes,
      RecordedStatus recorded,
      SortedMap<Integer, ObservedPod> pods,
      SortedMap<Integer, LookupResult<NodeStatus>> answers) {
    // Several members may claim to be the leader, because a deposed leader may not have noticed
    // yet. The one with the highest term is asked to confirm its leadership with a quorum.
    Optional<NodeStatus> claimant =
        answers.values().stream()
            .flatMap(answer -> answer.asOptional().stream())
            .filter(NodeStatus::isLeader)
            .filter(node ->
                // Accept any cluster ID until this cluster has been created, because retained
                // claims may hold an earlier cluster.
                !recorded.bootstrapped()
                    || recorded.clusterId().isEmpty()
                    || node.clusterId().equals(recorded.clusterId()))
            .max(Comparator.comparingLong(NodeStatus::term));
    return claimant
        .map(node -> confirmed(nodes, pods, node))
        .orElseGet(() ->
            new LookupResult.Unreachable<>(
                "no member is the leader; state by pod ordinal: " + summary(answers)));
  }

  private static LookupResult<NodeStatus> confirmed(
      AdminClients nodes, SortedMap<Integer, ObservedPod> pods, NodeStatus claimant) {
    String name = claimant.member().name();
    ObservedPod pod =
        pods.values().stream()
            .filter(candidate -> candidate.name().equals(name))
            .findFirst()
            .orElseThrow();
    return switch (nodes.at(pod.address().orElseThrow()).status(true)) {
      case Answer.Ok<NodeStatus>(NodeStatus status) ->
          status.isLeader() && status.member().equals(claimant.member())
              ? new LookupResult.Value<>(status)
              : new LookupResult.Unreachable<>(name + " has just stepped down as leader");
      case Answer.Refused<NodeStatus>(var problem) ->
          new LookupResult.Unreachable<>(
              "%s claims to be the leader but cannot confirm its leadership: %s"
                  .formatted(name, problem.detail()));
      case Answer.Unreachable<NodeStatus>(String reason) ->
          new LookupResult.Unreachable<>(
              "%s claimed to be the leader and then stopped answering: %s".formatted(name, reason));
    };
  }

  private static String summary(SortedMap<Integer, LookupResult<NodeStatus>> answers) {
    if (answers.isEmpty()) {
      return "there is no pod";
    }
    return answers.entrySet().stream()
        .map(entry ->
            switch (entry.getValue()) {
              case LookupResult.Value<NodeStatus>(NodeStatus status) ->
                  "%s is %s".formatted(entry.getKey(), status.state());
              case LookupResult.Unreachable<NodeStatus>(String why) ->
                  "%s does not answer (%s)".formatted(entry.getKey(), why);
            })
        .collect(joining(", "));
  }

  /** A new member that runs but never answers is usually cut off from the operator. */
  private static String adviceFor(ObservedPod pod) {
    return pod.readiness() == Readiness.STARTING || pod.readiness() == Readiness.OVERDUE
        ? "; if this lasts, check that the network policies admit the operator to port 9090, and that it is in the members' service mesh"
        : "";
  }
}
