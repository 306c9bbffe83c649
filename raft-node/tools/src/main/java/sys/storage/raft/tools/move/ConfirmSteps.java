package sys.storage.raft.tools.move;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Hands a person's confirmation to the leader, and waits until the cluster has acted on it. */
public final class ConfirmSteps implements Steps.Step {
  private final Members members;
  private final String code;
  private final Consumer<String> out;
  private final CopyProgress copy;
  private boolean sent;
  private long receivedInTerm = -1;

  public ConfirmSteps(Members members, String code, Consumer<String> out, LongSupplier nanos) {
    this.members = members;
    this.code = code;
    this.out = out;
    this.copy = new CopyProgress(nanos);
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    if (leader.hasRole(StandbyStatus.PRIMARY)) {
      out.accept(
          leader
              .standby()
              .promotion()
              .map(StatusReport::tookOver)
              .orElseThrow(() ->
                  new Failure("this cluster follows no etcd, so there is nothing to confirm")));
      return true;
    }
    Optional<StandbyStatus.Confirmation> asked = leader.confirmation();
    if (asked.filter(it -> it.code().equals(code)).isPresent()) {
      if (!asked.orElseThrow().received()) {
        send(leader);
      }
      throw new NotYet("the leader is acting on the confirmation");
    }
    if (!sent && (asked.isPresent() || leader.isCopying(Copying.FOLLOWING))) {
      throw new Failure("the cluster does not ask for " + code + ": see raft-node etcd status");
    }
    if (!leader.isCopying(Copying.FOLLOWING)) {
      throw copy.obstacle(leader);
    }
    out.accept(
        leader.hasRole(StandbyStatus.PROMOTING)
            ? "the switch goes on, and stops etcd's writes: run raft-node etcd switch to see when to stop etcd"
            : "the cluster follows etcd");
    return true;
  }

  private void send(Leader leader) throws Failure, NotYet {
    if (receivedInTerm == leader.status().term()) {
      throw new Failure(
          "the leader has rejected the confirmation: " + copy.describe(leader).getMessage());
    }
    sent = true;
    leader.confirm(code);
    receivedInTerm = leader.status().term();
  }
}
