package sys.storage.raft.engine.admin;

import java.util.function.Function;
import java.util.function.Predicate;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftNode;

/**
 * The operations of the admin API, independent of HTTP. Calls never block: they return futures that
 * the member completes. A refusal is a {@link
 * sys.storage.raft.engine.admin.problem.ProblemException}, which a call either throws directly or
 * reports through its future.
 *
 * @param membership changes of the configuration
 * @param catchUp the step that waits for the learners
 * @param leaveJoint the step that waits for the remaining and the removed members
 * @param maintenance everything else
 */
public record AdminOperations(
    MembershipOperations membership,
    CatchUpOperation catchUp,
    LeaveJointOperation leaveJoint,
    MaintenanceOperations maintenance) {

  /**
   * Creates the admin API of a member.
   *
   * @param addresses returns the address of a member's admin port, {@code http://host:port}
   * @param reachable whether there is a connection to a member
   */
  public AdminOperations(
      RaftNode node,
      SafetyMode mode,
      Function<MemberId, String> addresses,
      Predicate<MemberId> reachable,
      MemberStatusBuilder statusBuilder) {
    this(
        new MembershipOperations(new AdminPreconditions(node, addresses), mode),
        new CatchUpOperation(new AdminPreconditions(node, addresses)),
        new LeaveJointOperation(new AdminPreconditions(node, addresses), reachable),
        new MaintenanceOperations(new AdminPreconditions(node, addresses), mode, statusBuilder));
  }
}
