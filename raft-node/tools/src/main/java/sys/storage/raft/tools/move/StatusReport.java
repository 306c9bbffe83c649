package sys.storage.raft.tools.move;

import java.util.function.Consumer;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Prints how far a move from etcd has come. */
public record StatusReport(Members members, Consumer<String> out) implements Steps.Step {
  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    leader.requireNoOtherPrimary();
    StandbyStatus standby = leader.standby();
    out.accept("role: " + standby.role());
    out.accept("leader: " + leader.status().member().name());
    out.accept("revision: " + leader.etcdRevision());
    if (leader.hasRole(StandbyStatus.PRIMARY)) {
      out.accept(
          standby.promotion().map(StatusReport::tookOver).orElse("this cluster follows no etcd"));
      members.voters(leader, _ -> {}).stream()
          .flatMap(it ->
              it
                  .standby()
                  .flatMap(StandbyStatus::promotion)
                  .flatMap(StandbyStatus.Promotion::etcdAnswersAt)
                  .stream())
          .findFirst()
          .ifPresent(url ->
              out.accept(
                  "warning: the replaced etcd answers at "
                      + url
                      + ": stop it, because its clients read old data and keep their locks there"));
      return true;
    }
    standby.copying().ifPresent(this::print);
    leader
        .etcdSwitch()
        .flatMap(EtcdSwitch::check)
        .ifPresent(it ->
            out.accept(
                "check: "
                    + (it.passed() ? "passed" : "failed")
                    + " (raft-node etcd check shows the findings)"));
    leader.confirmation().ifPresent(it -> out.accept("confirmation: " + it.code()));
    for (NodeStatus voter :
        members.voters(leader, name -> out.accept("warning: " + name + " does not answer"))) {
      if (Members.accessVersion(voter).isEmpty()) {
        out.accept(
            "warning: %s has no access to etcd: run raft-node etcd follow again"
                .formatted(voter.member().name()));
      }
    }
    return true;
  }

  private void print(Copying copying) {
    out.accept("state: %s (%s)".formatted(copying.state(), copying.message()));
    copying
        .delayMillis()
        .ifPresent(millis ->
            out.accept("delay: %d ms, %d revisions".formatted(millis, copying.delayRevisions())));
    copying
        .etcd()
        .ifPresent(it ->
            out.accept(
                "switch: "
                    + it.step()
                    + (it.writesStopped() ? " (etcd's writes are stopped)" : "")));
  }

  static String tookOver(StandbyStatus.Promotion promotion) {
    return "the members accept writes: they took over at revision %d, %s"
        .formatted(
            EtcdRevisions.toEtcd(promotion.revision()),
            promotion.lossless() ? "and lost nothing" : "and lack any later write to etcd");
  }
}
