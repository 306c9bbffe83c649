package sys.storage.raft.tools.move;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Has the leader check whether a switch is safe, and prints the findings. */
public final class CheckSteps implements Steps.Step {
  private final Members members;
  private final Consumer<String> out;
  private final CopyProgress copy;
  private boolean passed;

  public CheckSteps(Members members, Consumer<String> out, LongSupplier nanos) {
    this.members = members;
    this.out = out;
    this.copy = new CopyProgress(nanos);
  }

  public boolean passed() {
    return passed;
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    if (leader.hasRole(StandbyStatus.PRIMARY)) {
      throw new Failure("this cluster follows no etcd: run raft-node etcd follow first");
    }
    boolean blockedByCheck =
        leader.etcdSwitch().flatMap(EtcdSwitch::check).isPresent()
            && leader.hasRole(StandbyStatus.PROMOTING);
    if (!leader.isCopying(Copying.FOLLOWING) && !blockedByCheck) {
      throw copy.obstacle(leader);
    }
    EtcdCheckResult result = leader.check();
    print(result, out);
    passed = result.passed();
    out.accept(passed ? "the switch can begin" : "the switch would be refused: " + advice(result));
    return true;
  }

  static void print(EtcdCheckResult result, Consumer<String> out) {
    out.accept(result.summary());
    result.findings().forEach(it -> out.accept(it.severity() + ": " + it.text()));
  }

  /** Returns the code that makes the check pass, if only risks stand in the way. */
  static Optional<String> acceptance(EtcdCheckResult result) {
    return result.riskCode().filter(_ -> result.texts(EtcdCheckResult.Finding.BLOCKER).isEmpty());
  }

  static String advice(EtcdCheckResult result) {
    return acceptance(result)
        .map(
            code -> "follow the advice above, or accept the risk. " + Remedy.ACCEPT_RISK.text(code))
        .orElse("follow the advice above");
  }
}
