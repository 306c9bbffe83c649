package sys.storage.raft.tools.voters;

import static sys.storage.raft.tools.voters.Steps.result;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/**
 * Makes the named members the voters of a cluster, by the same five steps as the operator. Each
 * step follows from the leader's current configuration, so a new change resumes an interrupted one.
 */
public final class VoterChange {

  private static final long WAIT_MILLIS = 2_000;

  /**
   * What the user asks for.
   *
   * @param newCluster the ID for a new cluster; empty if the cluster must exist
   */
  public record Goal(SortedSet<String> voters, Optional<UUID> newCluster, boolean allowsRemoval) {}

  private final Goal goal;
  private final Function<String, AdminApi> members;
  private final Consumer<String> progress;
  private final LearnerProgress learners = new LearnerProgress();

  /** If an interruption loses this set, the leader still notifies the removed members. */
  private final Set<Member> formerVoters = new HashSet<>();

  /**
   * @param members returns the admin API of the member with a name
   */
  public VoterChange(Goal goal, Function<String, AdminApi> members, Consumer<String> progress) {
    this.goal = goal;
    this.members = members;
    this.progress = progress;
  }

  /** Returns once a majority has confirmed a leader whose committed voters are the goal. */
  public void run(Duration timeout) throws Failure, InterruptedException {
    run(new Steps.Timeout(timeout, false));
  }

  /** Like {@link #run(Duration)}, with a timeout that progress may extend. */
  public void run(Steps.Timeout timeout) throws Failure, InterruptedException {
    Steps.repeat(this::step, timeout, progress);
  }

  /** Takes one step, and returns true if that was the last one. */
  private boolean step() throws Failure, NotYet {
    var statuses = new TreeMap<String, NodeStatus>();
    var silent = new TreeMap<String, NotYet>();
    for (String name : goal.voters()) {
      try {
        statuses.put(name, usable(name, result(members.apply(name).status(false))));
      } catch (NotYet e) {
        silent.put(name, new NotYet("%s does not answer: %s".formatted(name, e.getMessage())));
      }
    }
    if (statuses.values().stream().allMatch(status -> status.clusterId().isEmpty())) {
      if (!silent.isEmpty()) {
        throw silent.firstEntry().getValue(); // That member may hold the data of a cluster.
      }
      create(statuses.firstEntry().getValue().member());
      return false;
    }
    NodeStatus leader = leader(statuses.values(), members);
    var calls = new LeaderCalls(leader);
    if (!leader.configuration().outgoing().isEmpty()) {
      calls.commitNew();
      return false;
    }
    var wanted = new ArrayList<Member>();
    statuses.values().forEach(status -> wanted.add(status.member()));
    for (Map.Entry<String, NotYet> member : silent.entrySet()) {
      // A voter that is down stays a voter. A new voter must tell its incarnation first.
      wanted.add(
          leader.configuration().voters().stream()
              .filter(voter -> voter.name().equals(member.getKey()))
              .findFirst()
              .orElseThrow(member::getValue));
    }
    return calls.approach(wanted);
  }

  public static void requireName(String name, NodeStatus status) throws Failure {
    if (!status.member().name().equals(name)) {
      throw new Failure(
          "the member at the address of %1$s is named %2$s: if it is the right one and blank, start it with --name=%1$s (in Compose, hostname: %1$s). Otherwise use its name, or check --peer-host"
              .formatted(name, status.member().name()));
    }
  }

  private static NodeStatus usable(String name, NodeStatus status) throws Failure {
    requireName(name, status);
    if (!Set.of(NodeStatus.BLANK, NodeStatus.ACTIVE).contains(status.state())) {
      throw new Failure(
          "%s has the state '%s' and cannot vote: restart it with an empty data directory"
              .formatted(name, status.state()));
    }
    return status;
  }

  private void create(Member first) throws Failure, NotYet {
    UUID cluster =
        goal.newCluster()
            .orElseThrow(() ->
                new Failure(
                    "none of these members belongs to a cluster: also name the voters that stay,"
                        + " or pass --create for a new, empty cluster"));
    result(
        members
            .apply(first.name())
            .bootstrap(new AdminRequest.Bootstrap(cluster, RaftNode.FIRST_EPOCH, first)));
    progress.accept("created cluster %s on %s".formatted(cluster, first.name()));
  }

  /** Returns the status of the leader that these members know, once a majority confirms it. */
  public static NodeStatus leader(
      Collection<NodeStatus> statuses, Function<String, AdminApi> members) throws Failure, NotYet {
    requireOneCluster(statuses);
    NodeStatus witness =
        statuses.stream()
            .filter(status -> status.leader().isPresent())
            .max(Comparator.comparingLong(NodeStatus::term))
            .orElseThrow(() ->
                new NotYet(
                    "no member knows a leader; a majority of the voters must be running."
                        + " If the majority is lost for good, see raft-node recover --help"));
    NodeStatus leader = result(members.apply(witness.leader().orElseThrow().name()).status(true));
    requireOneCluster(List.of(witness, leader));
    return leader;
  }

  static void requireOneCluster(Collection<NodeStatus> statuses) throws Failure {
    var namesByCluster = new TreeMap<UUID, String>();
    for (NodeStatus status : statuses) {
      status.clusterId().ifPresent(id -> namesByCluster.putIfAbsent(id, status.member().name()));
    }
    if (namesByCluster.size() > 1) {
      throw new Failure(
          String.join(" and ", namesByCluster.values())
              + " belong to different clusters: a new voter needs an empty data directory");
    }
  }

  /** The leader refuses these calls if its configuration has changed since the given status. */
  private final class LeaderCalls {
    private final NodeStatus leader;
    private final ConfigurationView configuration;
    private final AdminApi api;
    private final UUID cluster;
    private final long epoch;
    private final long index;

    LeaderCalls(NodeStatus leader) {
      this.leader = leader;
      this.configuration = leader.configuration();
      this.api = members.apply(leader.member().name());
      this.cluster = leader.clusterId().orElseThrow();
      this.epoch = Math.max(RaftNode.FIRST_EPOCH, leader.operatorEpoch());
      this.index = configuration.index();
    }

    boolean approach(List<Member> wanted) throws Failure, NotYet {
      requirePermission();
      List<Member> joining = without(wanted, configuration.voters());
      List<Member> unknown = without(joining, configuration.learners());
      List<Member> abandoned =
          without(configuration.learners(), wanted).stream()
              .filter(it -> goal.allowsRemoval() || goal.voters().contains(it.name()))
              .toList();
      if (!abandoned.isEmpty()) {
        result(
            api.removeLearner(
                new AdminRequest.RemoveLearner(cluster, epoch, index, abandoned.getFirst())));
        progress.accept("RemoveLearner: " + abandoned.getFirst().name());
      } else if (!unknown.isEmpty()) {
        result(
            api.addLearner(new AdminRequest.AddLearner(cluster, epoch, index, unknown.getFirst())));
        progress.accept("AddLearner: " + unknown.getFirst().name());
      } else if (joining.isEmpty() && wanted.containsAll(configuration.voters())) {
        leaveJoint();
        return true;
      } else {
        catchUp(joining);
        shareAccessToEtcd(joining);
        enterJoint(wanted);
      }
      return false;
    }

    private void requirePermission() throws Failure {
      List<Member> leaving =
          configuration.voters().stream().filter(it -> !goal.voters().contains(it.name())).toList();
      if (!leaving.isEmpty() && !goal.allowsRemoval()) {
        throw new Failure(
            "this would remove %s permanently: name all voters, or pass --allow-removal"
                .formatted(names(leaving)));
      }
    }

    private void catchUp(List<Member> joining) throws Failure, NotYet {
      if (joining.isEmpty()) {
        return;
      }
      List<NodeStatus.Peer> lagging =
          result(api.catchUp(new AdminRequest.CatchUp(cluster, epoch, WAIT_MILLIS)))
              .learners()
              .stream()
              .filter(learner -> joining.contains(learner.member()) && !learner.caughtUp())
              .toList();
      if (!lagging.isEmpty()) {
        throw learners.obstacle(lagging, result(api.status(false)));
      }
      progress.accept("CatchUp: " + names(joining));
    }

    /**
     * Gives joining voters the access to etcd. A voter without the access would stop the copy of an
     * etcd by winning an election.
     */
    private void shareAccessToEtcd(List<Member> joining) throws Failure, NotYet {
      StandbyStatus standby = leader.standby().orElse(StandbyStatus.ORDINARY);
      if (standby.accessVersion().isPresent()
          && standby.copying().flatMap(StandbyStatus.Copying::etcd).isPresent()
          && api instanceof EtcdMoveApi move) {
        for (Member member : joining) {
          result(
              move.sharePrimaryAccess(
                  new AdminRequest.SharePrimaryAccess(cluster, epoch, member, false)));
        }
      }
    }

    /** A leader that is leaving hands over first, so that writes need not wait for an election. */
    private void enterJoint(List<Member> wanted) throws Failure, NotYet {
      Optional<Member> successor =
          leader.peers().stream()
              .filter(NodeStatus.Peer::caughtUp)
              .map(NodeStatus.Peer::member)
              .filter(wanted::contains)
              .filter(configuration.voters()::contains)
              .findFirst();
      if (!wanted.contains(leader.member()) && successor.isPresent()) {
        var request = new AdminRequest.TransferLeader(cluster, epoch, successor);
        progress.accept("LeaderTransfer: " + result(api.transferLeader(request)).leader().name());
      } else {
        result(api.enterJoint(new AdminRequest.EnterJoint(cluster, epoch, index, wanted)));
        progress.accept(
            "EnterJoint: {%s} and {%s}".formatted(names(configuration.voters()), names(wanted)));
      }
    }

    void commitNew() throws Failure, NotYet {
      formerVoters.addAll(configuration.outgoing());
      result(api.commitNew(new AdminRequest.CommitNew(cluster, epoch, index)));
      progress.accept("CommitNew: {%s}".formatted(names(configuration.voters())));
    }

    private void leaveJoint() throws Failure, NotYet {
      List<Member> removed = without(formerVoters, configuration.voters());
      AdminResult.LeaveProgress left =
          result(
              api.leaveJoint(
                  new AdminRequest.LeaveJoint(cluster, epoch, index, removed, WAIT_MILLIS)));
      if (!left.finished()) {
        throw new NotYet(names(left.waiting()) + " must confirm the new configuration");
      }
      // The lost disk of a replaced member cannot answer, and its name now means the new member.
      List<String> confirmed = left.confirmed().stream().map(Member::name).toList();
      List<Member> silent =
          left.waiting().stream().filter(it -> !confirmed.contains(it.name())).toList();
      progress.accept(
          "LeaveJoint: confirmed by "
              + names(left.confirmed())
              + (silent.isEmpty() ? "" : "; no answer from " + names(silent)));
    }
  }

  private static List<Member> without(Collection<Member> all, List<Member> excluded) {
    return all.stream().filter(member -> !excluded.contains(member)).toList();
  }

  private static String names(List<Member> some) {
    return some.stream().map(Member::name).sorted().collect(Collectors.joining(", "));
  }
}
