package sys.storage.raftcluster.operator.observe;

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

  private final Nodes nodes;
  private final Executor threads;

  /**
   * Creates the observer.
   *
   * @param threads runs the status requests; should provide one thread per member
   */
  public NodeObserver(Nodes nodes, Executor threads) {
    this.nodes = nodes;
    this.threads = threads;
  }

  /** Blocks until each member has answered or its request has failed. */
  public Observation observe(Recorded recorded, KubernetesObjects objects)
      throws InterruptedException {
    Nodes known = objects.workload().reach(nodes);
    SortedMap<Integer, Future<Seen<NodeStatus>>> asked = ask(known, objects.pods());
    SortedMap<Integer, Future<Seen<NodeStatus>>> replicas = ask(known, objects.readReplicas());
    SortedMap<Integer, Seen<NodeStatus>> answers = await(asked);
    return new Observation(
        recorded,
        objects.workload(),
        objects.pods(),
        objects.claims(),
        answers,
        leader(known, recorded, objects.pods(), answers),
        await(replicas).entrySet().stream()
            .map(
                answer ->
                    new ObservedReplica(
                        Objects.requireNonNull(objects.readReplicas().get(answer.getKey())),
                        answer.getValue()))
            .toList());
  }

  private SortedMap<Integer, Future<Seen<NodeStatus>>> ask(
      Nodes known, SortedMap<Integer, ObservedPod> pods) {
    var asked = new TreeMap<Integer, Future<Seen<NodeStatus>>>();
    pods.forEach(
        (ordinal, pod) -> {
          var question = new FutureTask<>(() -> ask(known, pod));
          threads.execute(question);
          asked.put(ordinal, question);
        });
    return asked;
  }

  private static SortedMap<Integer, Seen<NodeStatus>> await(
      SortedMap<Integer, Future<Seen<NodeStatus>>> asked) throws InterruptedException {
    var answers = new TreeMap<Integer, Seen<NodeStatus>>();
    for (Map.Entry<Integer, Future<Seen<NodeStatus>>> entry : asked.entrySet()) {
      answers.put(entry.getKey(), await(entry.getValue()));
    }
    return answers;
  }

  private static Seen<NodeStatus> await(Future<Seen<NodeStatus>> answer)
      throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      return new Seen.Unreachable<>("the status request failed: " + e.getCause());
    }
  }

  private static Seen<NodeStatus> ask(Nodes nodes, ObservedPod pod) {
    if (pod.terminating()) {
      return new Seen.Unreachable<>("its pod is terminating");
    }
    if (pod.address().isEmpty()) {
      return new Seen.Unreachable<>(
          pod.problem().map(PodProblem::text).orElse("its pod has no address yet"));
    }
    return seen(pod, nodes.at(pod.address().get()).status(false));
  }

  private static Seen<NodeStatus> seen(ObservedPod pod, Answer<NodeStatus> answer) {
    return switch (answer) {
      case Answer.Ok<NodeStatus>(NodeStatus status) ->
          status.member().name().equals(pod.name())
              ? new Seen.Value<>(status)
              : new Seen.Unreachable<>(
                  "a different member, " + status.member().name() + ", answers at its address");
      case Answer.Refused<NodeStatus>(var problem) -> new Seen.Unreachable<>(problem.detail());
      case Answer.Unreachable<NodeStatus>(String reason) ->
          new Seen.Unreachable<>(pod.problem().map(PodProblem::text).orElse(reason));
    };
  }

  private static Seen<NodeStatus> leader(
      Nodes nodes,
      Recorded recorded,
      SortedMap<Integer, ObservedPod> pods,
      SortedMap<Integer, Seen<NodeStatus>> answers) {
    // A deposed leader may not know that yet. The one with the highest term must prove it leads.
    Optional<NodeStatus> claimant =
        answers.values().stream()
            .flatMap(answer -> answer.asOptional().stream())
            .filter(NodeStatus::isLeader)
            .filter(
                node ->
                    // Until the cluster is created, retained claims may hold a cluster with another
                    // ID.
                    !recorded.born()
                        || recorded.clusterId().isEmpty()
                        || node.clusterId().equals(recorded.clusterId()))
            .max(Comparator.comparingLong(NodeStatus::term));
    return claimant
        .map(node -> confirmed(nodes, pods, node))
        .orElseGet(
            () ->
                new Seen.Unreachable<>(
                    "no member is the leader; state by pod ordinal: " + summary(answers)));
  }

  private static Seen<NodeStatus> confirmed(
      Nodes nodes, SortedMap<Integer, ObservedPod> pods, NodeStatus claimant) {
    String name = claimant.member().name();
    ObservedPod pod =
        pods.values().stream()
            .filter(candidate -> candidate.name().equals(name))
            .findFirst()
            .orElseThrow();
    return switch (nodes.at(pod.address().orElseThrow()).status(true)) {
      case Answer.Ok<NodeStatus>(NodeStatus status) ->
          status.isLeader() && status.member().equals(claimant.member())
              ? new Seen.Value<>(status)
              : new Seen.Unreachable<>(name + " has just stepped down as leader");
      case Answer.Refused<NodeStatus>(var problem) ->
          new Seen.Unreachable<>(
              "%s claims to be the leader but cannot confirm its leadership: %s"
                  .formatted(name, problem.detail()));
      case Answer.Unreachable<NodeStatus>(String reason) ->
          new Seen.Unreachable<>(
              "%s claimed to be the leader and then stopped answering: %s".formatted(name, reason));
    };
  }

  private static String summary(SortedMap<Integer, Seen<NodeStatus>> answers) {
    if (answers.isEmpty()) {
      return "there is no pod";
    }
    return answers.entrySet().stream()
        .map(
            entry ->
                switch (entry.getValue()) {
                  case Seen.Value<NodeStatus>(NodeStatus status) ->
                      "%s is %s".formatted(entry.getKey(), status.state());
                  case Seen.Unreachable<NodeStatus>(String why) ->
                      "%s does not answer (%s)".formatted(entry.getKey(), why);
                })
        .collect(joining(", "));
  }
}
