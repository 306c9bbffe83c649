package sys.storage.raft.tools.voters;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/**
 * What the members of a cluster report before a recovery.
 *
 * @param silent for each member that does not answer, the reason
 */
record Survey(SortedMap<String, NodeStatus> statuses, SortedMap<String, String> silent) {

  /** The order in which an election compares logs (section 5.4.1 of the Raft paper). */
  private static final Comparator<NodeStatus> BY_LOG =
      Comparator.comparingLong(NodeStatus::lastTerm).thenComparingLong(NodeStatus::lastIndex);

  /** Also asks the voters that are not named, because they may be a working majority. */
  static Survey take(Set<String> names, Function<String, AdminApi> members) throws Failure {
    var survey = new Survey(new TreeMap<>(), new TreeMap<>());
    var seen = new HashSet<>(names);
    var pending = new ArrayDeque<>(names);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      try {
        NodeStatus status = result(members.apply(name).status(false));
        VoterChange.requireName(name, status);
        survey.statuses.put(name, status);
        // The peers of a copy belong to the original cluster, which may go on.
        if (status.state().equals(NodeStatus.ACTIVE)) {
          votersOf(status).map(Member::name).filter(seen::add).forEach(pending::add);
        }
      } catch (NotYet e) {
        survey.silent.put(name, String.valueOf(e.getMessage()));
      }
    }
    return survey;
  }

  List<String> lines() {
    var lines = new TreeMap<String, String>();
    statuses.forEach((name, status) ->
        lines.put(
            name,
            isBlank(name)
                ? name + " has no data"
                : "%s (%s) has a log up to term %d, index %d"
                    .formatted(name, status.role(), status.lastTerm(), status.lastIndex())));
    silent.forEach((name, reason) -> lines.put(name, name + " does not answer: " + reason));
    return List.copyOf(lines.values());
  }

  Optional<NodeStatus> status(String name) {
    return Optional.ofNullable(statuses.get(name));
  }

  boolean isBlank(String name) {
    return status(name).filter(it -> it.clusterId().isEmpty()).isPresent();
  }

  /** Returns a voter with the most complete log, or fails if the cluster needs no recovery. */
  NodeStatus bestSurvivor() throws Failure {
    List<NodeStatus> survivors = survivors().toList();
    for (NodeStatus survivor : survivors) {
      if (survivor.leader().isPresent()) {
        throw new Failure(
            "%s reports that %s leads, so no recovery is needed: replace lost members with raft-node voters. If the leader has just failed, try again"
                .formatted(survivor.member().name(), survivor.leader().get().name()));
      }
    }
    VoterChange.requireOneCluster(survivors);
    NodeStatus best =
        survivors.stream()
            .max(BY_LOG)
            .orElseThrow(() ->
                new Failure(
                    "no voter with data answers: start one, or use a backup with raft-node restore"));
    if (majorityRuns(best.configuration().voters())
        && majorityRuns(best.configuration().outgoing())) {
      throw new Failure(
          "a majority of the voters answers, so no recovery is needed: if they elect no leader, check their logs and their peer ports");
    }
    return best;
  }

  /** Returns the named survivor, or fails if another one would keep more writes. */
  NodeStatus survivor(String name) throws Failure {
    NodeStatus best = bestSurvivor();
    return survivors()
        .filter(it -> it.member().name().equals(name) && BY_LOG.compare(it, best) == 0)
        .findFirst()
        .orElseThrow(() ->
            new Failure(
                "%s is not the running voter with the most complete log: start it if it is down, or pass --from=%s"
                    .formatted(name, best.member().name())));
  }

  private Stream<NodeStatus> survivors() {
    return statuses.values().stream()
        .filter(status -> !status.state().equals(NodeStatus.REMOVED))
        .filter(status -> votersOf(status).anyMatch(status.member()::equals));
  }

  private boolean majorityRuns(List<Member> voters) {
    long running =
        statuses.values().stream()
            .filter(it -> it.state().equals(NodeStatus.ACTIVE) && voters.contains(it.member()))
            .count();
    return voters.isEmpty() || running > voters.size() / 2;
  }

  private static Stream<Member> votersOf(NodeStatus status) {
    return Stream.concat(
        status.configuration().voters().stream(), status.configuration().outgoing().stream());
  }
}
