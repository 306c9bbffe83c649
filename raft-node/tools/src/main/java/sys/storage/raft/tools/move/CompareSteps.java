package sys.storage.raft.tools.move;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.ComparisonStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.tools.voters.Steps;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Has the leader compare the cluster with an etcd. A new leader starts from the beginning. */
public final class CompareSteps implements Steps.Step {
  private final UUID id = UUID.randomUUID();
  private final Members members;
  private final Optional<PrimaryAccess> etcd;
  private final Consumer<String> progress;
  private boolean equal;

  /**
   * @param etcd empty for the etcd that the cluster follows
   */
  public CompareSteps(Members members, Optional<PrimaryAccess> etcd, Consumer<String> progress) {
    this.members = members;
    this.etcd = etcd;
    this.progress = progress;
  }

  public boolean foundEqual() {
    return equal;
  }

  @Override
  public boolean take() throws Failure, NotYet {
    Leader leader = members.leader();
    if (etcd.isEmpty()) {
      leader.requireNoOtherPrimary();
      if (leader.hasRole(StandbyStatus.PRIMARY)) {
        throw new Failure("this cluster follows no etcd: name one with --endpoints");
      }
    }
    ComparisonStatus status =
        result(
            leader
                .api()
                .compare(new AdminRequest.Compare(leader.cluster(), leader.epoch(), id, etcd)));
    switch (status.state()) {
      // The leader ends a comparison that stalls, so one that runs counts as progress.
      case ComparisonStatus.RUNNING -> throw new NotYet(status.message(), true);
      case ComparisonStatus.EQUAL -> progress.accept("equal: " + status.message());
      case ComparisonStatus.DIFFERENT ->
          progress.accept("different: " + status.message() + ". The first differences:");
      default -> throw new Failure(status.message());
    }
    status.examples().forEach(example -> progress.accept("  " + example));
    progress.accept("password hashes were not compared, because etcd's API does not reveal them");
    equal = status.state().equals(ComparisonStatus.EQUAL);
    return true;
  }
}
