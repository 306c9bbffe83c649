package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Starts the switch from etcd, which the cluster carries out, and tells the user what to do. */
public final class SwitchSteps implements Steps.Step {
  /**
   * How long a member may take to learn of the switch, and to open the port that etcd has freed.
   */
  private static final Duration MEMBER_PATIENCE = Duration.ofSeconds(10);

  private final Members members;
  private final boolean forced;
  private final boolean acceptsRisk;
  private final Consumer<String> progress;
  private final LongSupplier nanos;
  private final CopyProgress copy;
  private boolean begun;
  private Optional<EtcdCheckResult> printed = Optional.empty();
  private boolean mayStopEtcd;
  private OptionalLong switchedNanos = OptionalLong.empty();

  public SwitchSteps(
      Members members,
      boolean forced,
      boolean acceptsRisk,
      Consumer<String> progress,
      LongSupplier nanos) {
    this.members = members;
    this.forced = forced;
    this.acceptsRisk = acceptsRisk;
    this.progress = progress;
    this.nanos = nanos;
    this.copy = new CopyProgress(nanos);
  }

  /** Whether the cluster goes on switching if the command ends now. */
  public boolean isInProgress() {
    return begun && switchedNanos.isEmpty();
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    if (leader.hasRole(StandbyStatus.PRIMARY)) {
      finish(leader);
      return true;
    }
    if (forced && leader.hasCopiedNothing()) {
      throw new Failure(
          "the cluster has copied nothing, so it would take over empty: see raft-node etcd status");
    }
    if (leader.hasRole(StandbyStatus.STANDBY)) {
      begin(leader);
      return false;
    }
    begun = true;
    members.shareAccess(leader, forced);
    Optional<EtcdCheckResult> check = leader.etcdSwitch().flatMap(EtcdSwitch::check);
    if (check.isPresent()) {
      printOnce(check.get());
      accept(leader, check.get());
    }
    if (leader.etcdSwitch().isPresent()) {
      announce(leader);
    }

    // A forced switch overrules a refusal after some time.
    throw forced ? copy.describe(leader) : copy.obstacle(leader);
  }

  private void begin(Leader leader) throws Failure, NotYet {
    if (begun) {
      begun = false;
      throw new Failure(
          "the switch was undone, so keep etcd running. " + Remedy.SWITCH_FROM_ETCD.text());
    }
    members.shareAccess(leader, forced);
    if (leader.etcdSwitch().isEmpty() || (!forced && leader.isCopying(Copying.REFUSED))) {
      throw copy.obstacle(leader);
    }
    // A forced switch must begin even if etcd is lost.
    if (!forced || leader.isCopying(Copying.FOLLOWING)) {
      check(leader);
    }
    result(
        leader
            .api()
            .promote(
                new AdminRequest.Promote(
                    leader.cluster(), leader.epoch(), leader.standby().roleVersion())));
    begun = true;
    progress.accept("the switch has begun: keep etcd running until this command says otherwise");
  }

  /**
   * The leader checks again by itself. This check keeps a refused switch from waiting there, and
   * from starting unattended later.
   */
  private void check(Leader leader) throws Failure, NotYet {
    EtcdCheckResult result = leader.check();
    printOnce(result);
    boolean onlyRisks = CheckSteps.acceptance(result).isPresent();
    if (!result.passed() && !(onlyRisks ? acceptsRisk : forced)) {
      throw new Failure("refused, and etcd is unchanged: " + CheckSteps.advice(result));
    }
    accept(leader, result);
  }

  /**
   * Accepts only the risks that the command has printed first, and none that arises during the
   * switch.
   */
  private void accept(Leader leader, EtcdCheckResult check) throws Failure, NotYet {
    Optional<String> code = CheckSteps.acceptance(check);
    if (acceptsRisk
        && code.isPresent()
        && printed.orElseThrow().findings().containsAll(risks(check))) {
      leader.confirm(code.get());
    }
  }

  private static List<EtcdCheckResult.Finding> risks(EtcdCheckResult check) {
    return check.findings().stream()
        .filter(it -> it.severity().equals(EtcdCheckResult.Finding.RISK))
        .toList();
  }

  private void printOnce(EtcdCheckResult check) {
    if (printed.isEmpty()) {
      printed = Optional.of(check);
      CheckSteps.print(check, progress);
    }
  }

  private void announce(Leader leader) {
    boolean ready = leader.isAt(EtcdSwitch.AWAITING_SHUTDOWN);
    if (ready != mayStopEtcd) {
      mayStopEtcd = ready;
      progress.accept(
          ready
              ? "stop etcd now: it refuses writes, and the members have all its data, up to revision "
                  + leader.etcdRevision()
                  + ". Send SIGKILL to all its members at once, because after SIGTERM etcd stalls or cancels watches"
              : "keep etcd running, or start it again: the switch must repeat its checks");
    }
  }

  private void finish(Leader leader) throws Failure, NotYet {
    StandbyStatus.Promotion promotion =
        leader
            .standby()
            .promotion()
            .orElseThrow(
                () -> new Failure("this cluster follows no etcd: run raft-node etcd follow first"));
    long switched = switchedNanos.orElseGet(nanos);
    switchedNanos = OptionalLong.of(switched);
    List<NodeStatus> voters = members.voters(leader, _ -> {});
    List<String> late = voters.stream().flatMap(it -> delayOf(it).stream()).toList();
    if (!late.isEmpty() && nanos.getAsLong() - switched < MEMBER_PATIENCE.toNanos()) {
      throw new NotYet(late.getFirst());
    }
    late.forEach(reason -> progress.accept("warning: " + reason));
    var deletion =
        new AdminRequest.SetPrimaryAccess(leader.cluster(), leader.epoch(), Optional.empty());
    for (NodeStatus voter : voters) {
      if (promotion.formerFenced() && Members.accessVersion(voter).isPresent()) {
        result(members.api(voter).setPrimaryAccess(deletion));
      }
    }
    progress.accept(StatusReport.tookOver(promotion));
    if (forced) {
      progress.accept("the switch was forced: make sure that no client can reach etcd");
    }
  }

  private static Optional<String> delayOf(NodeStatus voter) {
    String name = voter.member().name();
    return voter.standby().orElse(StandbyStatus.ORDINARY).role().equals(StandbyStatus.PRIMARY)
        ? voter.portProblem().map(problem -> name + ": " + problem)
        : Optional.of(name + " has not learnt of the switch yet");
  }
}
