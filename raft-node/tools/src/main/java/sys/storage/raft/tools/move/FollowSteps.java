package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.standby.AccessVersions;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Makes an empty cluster follow an etcd, or gives one that already does a new access. */
public final class FollowSteps implements Steps.Step {
  private final Members members;
  private final PrimaryAccess etcd;
  private final Consumer<String> progress;
  private final CopyProgress copy;
  private long equippedTerm = -1;

  public FollowSteps(
      Members members, PrimaryAccess etcd, Consumer<String> progress, LongSupplier nanos) {
    this.members = members;
    this.etcd = etcd;
    this.progress = progress;
    this.copy = new CopyProgress(nanos);
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    boolean isPrimary = leader.hasRole(StandbyStatus.PRIMARY);
    if (isPrimary && leader.standby().promotion().isPresent()) {
      throw new Failure("this cluster has already taken over: only a new cluster can follow etcd");
    }
    if (isPrimary && leader.status().revision() > 0) {
      throw new Failure("this cluster has data of its own: create an empty one to follow etcd");
    }
    if (!isPrimary && leader.standby().copying().isEmpty()) {
      throw copy.obstacle(leader); // Only that report tells the kind of the present primary.
    }
    if (equippedTerm != leader.status().term()) {
      equip(leader);
      return false;
    }
    if (isPrimary) {
      leader.follow();
      return false;
    }
    boolean switching = leader.hasRole(StandbyStatus.PROMOTING);
    if (!switching && leader.standby().copying().filter(FollowSteps::hasCopied).isEmpty()) {
      throw copy.obstacle(leader);
    }
    // The status may date from the previous access, so this call tries the new one.
    result(leader.api().etcdAlarms());
    progress.accept(
        switching
            ? "the members have the access, and a switch is in progress: see raft-node etcd status"
            : "the cluster follows etcd, and is at revision " + leader.etcdRevision());
    return true;
  }

  private static boolean hasCopied(Copying copying) {
    return copying.state().equals(Copying.FOLLOWING) && copying.delayMillis().isPresent();
  }

  private void equip(Leader leader) throws Failure, NotYet {
    int level = leader.status().featureLevel().map(NodeStatus.FeatureLevel::present).orElse(0);
    if (!FeatureLevel.ETCD_PRIMARY.isActiveAt(level)) {
      throw new NotYet("the leader has not raised the feature level of the new cluster yet");
    }
    var request =
        new AdminRequest.SetPrimaryAccess(
            leader.cluster(),
            leader.epoch(),
            Optional.of(AccessVersions.versioned(etcd, leader.cluster())));
    store(leader.api(), request);
    for (NodeStatus voter : members.voters(leader, this::warn)) {
      store(members.api(voter), request);
    }
    equippedTerm = leader.status().term();
  }

  private static void store(EtcdMoveApi member, AdminRequest.SetPrimaryAccess request)
      throws Failure, NotYet {
    Answer<AdminResult.Standby> answer = member.setPrimaryAccess(request);
    if (answer instanceof Answer.Refused<?>(Problem problem)
        && problem.type().equals(Problem.BAD_REQUEST)) {
      throw new Failure(problem.detail());
    }
    result(answer);
  }

  private void warn(String silent) {
    progress.accept(silent + " does not answer: run this command again when it is back");
  }
}
