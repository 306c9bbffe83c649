package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Cancels a switch, and waits until etcd itself shows that it accepts writes. */
public final class UndoSteps implements Steps.Step {
  private final Members members;
  private final Consumer<String> progress;
  private final CopyProgress copy;
  private boolean cancelled;

  public UndoSteps(Members members, Consumer<String> progress, LongSupplier nanos) {
    this.members = members;
    this.progress = progress;
    this.copy = new CopyProgress(nanos);
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    if (leader.hasRole(StandbyStatus.PRIMARY)) {
      throw new Failure(
          leader.standby().promotion().isPresent()
              ? "the members already accept writes, which etcd does not have: move back with raft-node export"
              : "this cluster follows no etcd, so there is nothing to undo");
    }
    if (leader.hasRole(StandbyStatus.PROMOTING)) {
      cancel(leader);
      return false;
    }
    members.shareAccess(leader, false);
    if (!leader.isAt(EtcdSwitch.NONE)) {
      // A report of progress may date from the switch, and still ask the user to stop etcd.
      throw leader.isCopying(Copying.FOLLOWING)
          ? new NotYet("the leader is removing its alarm from etcd")
          : copy.obstacle(leader);
    }
    List<String> alarms = result(leader.api().etcdAlarms()).active();
    if (!alarms.isEmpty()) {
      throw new Failure(
          "the switch is undone, but etcd refuses writes because of the alarm %s: see etcdctl alarm list"
              .formatted(String.join(" and ", alarms)));
    }
    progress.accept("etcd accepts writes, and the cluster remains its standby");
    if (leader.isCopying(Copying.REFUSED)) {
      progress.accept("warning: " + copy.describe(leader).getMessage());
    }
    return true;
  }

  private void cancel(Leader leader) throws Failure, NotYet {
    if (cancelled) {
      throw new Failure("the switch was started again. " + Remedy.UNDO_SWITCH.text());
    }
    if (leader.standby().accessVersion().isEmpty()) {
      members.shareAccess(leader, false);
    }
    if (leader.etcdSwitch().isEmpty()) {
      throw copy.obstacle(leader);
    }
    leader.follow();
    cancelled = true;
    progress.accept("the switch is cancelled: if you have stopped etcd, start it again");
  }
}
