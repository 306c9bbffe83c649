package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.standby.AccessVersions;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;
import sys.storage.raft.tools.voters.VoterChange;

/** Finds the leader and the voters of a cluster, starting from some of its members. */
public final class Members {
  private final Set<String> names;
  private final Function<String, EtcdMoveApi> apis;
  private Optional<String> lastLeader = Optional.empty();
  private Optional<NodeStatus> equipped = Optional.empty();

  /**
   * @param apis returns the admin API of the member with a name
   */
  public Members(Set<String> names, Function<String, EtcdMoveApi> apis) {
    this.names = new TreeSet<>(names);
    this.apis = apis;
  }

  /** Asks the last leader first, so that a silent member does not prolong the pause of a switch. */
  Leader leader() throws Failure, NotYet {
    Optional<String> known = lastLeader;
    lastLeader = Optional.empty();
    NodeStatus status = known.isPresent() ? result(apis.apply(known.get()).status(true)) : search();
    lastLeader = Optional.of(status.member().name());
    status.configuration().voters().forEach(voter -> names.add(voter.name()));
    return new Leader(status, api(status));
  }

  private NodeStatus search() throws Failure, NotYet {
    var statuses = new ArrayList<NodeStatus>();
    var silent = new ArrayList<String>();
    for (String name : names) {
      try {
        statuses.add(status(name));
      } catch (NotYet e) {
        silent.add("%s does not answer: %s".formatted(name, e.getMessage()));
      }
    }
    if (statuses.stream().allMatch(it -> it.clusterId().isEmpty())) {
      if (!silent.isEmpty()) {
        throw new NotYet(silent.getFirst());
      }
      throw new Failure("these members belong to no cluster: run raft-node voters --create first");
    }
    return VoterChange.leader(statuses, apis::apply);
  }

  private NodeStatus status(String name) throws Failure, NotYet {
    NodeStatus status = result(apis.apply(name).status(false));
    VoterChange.requireName(name, status);
    return status;
  }

  EtcdMoveApi api(NodeStatus member) {
    return apis.apply(member.member().name());
  }

  /** Returns the voters that answer, and passes the names of the others to {@code silent}. */
  List<NodeStatus> voters(Leader leader, Consumer<String> silent) throws Failure {
    var voters = new ArrayList<NodeStatus>();
    for (Member voter : leader.status().configuration().voters()) {
      try {
        Optional.of(status(voter.name()))
            .filter(it -> it.member().equals(voter))
            .ifPresentOrElse(voters::add, () -> silent.accept(voter.name()));
      } catch (NotYet e) {
        silent.accept(voter.name());
      }
    }
    return voters;
  }

  static Optional<String> accessVersion(NodeStatus member) {
    return member.standby().flatMap(StandbyStatus::accessVersion);
  }

  /**
   * Gives the access to etcd to the voters that lack it, once for each leader. Only the leader is
   * told to force, because a voter that missed the undo would also force a later switch.
   */
  void shareAccess(Leader leader, boolean forced) throws Failure, NotYet {
    if (equipped.filter(it -> it.term() == leader.status().term()).isPresent()) {
      return;
    }
    List<NodeStatus> voters = voters(leader, _ -> {});
    NodeStatus holder =
        Stream.concat(Stream.of(leader.status()), voters.stream())
            .filter(it -> accessVersion(it).isPresent())
            .findFirst()
            .orElseThrow(() ->
                new Failure("no running voter has access to etcd: run raft-node etcd follow"));
    share(leader, holder, leader.status(), forced);
    for (NodeStatus voter : voters) {
      if (!voter.member().equals(leader.status().member())) {
        share(leader, holder, voter, false);
      }
    }
    equipped = Optional.of(leader.status());
  }

  private void share(Leader leader, NodeStatus holder, NodeStatus voter, boolean forced)
      throws Failure, NotYet {
    Optional<String> version = accessVersion(voter);
    if (version.filter(it -> AccessVersions.isForced(it) == forced).isEmpty()) {
      var request =
          new AdminRequest.SharePrimaryAccess(
              leader.cluster(), leader.epoch(), voter.member(), forced);
      result(api(version.isPresent() ? voter : holder).sharePrimaryAccess(request));
    }
  }
}
