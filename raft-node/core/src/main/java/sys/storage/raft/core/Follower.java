package sys.storage.raft.core;

import java.util.Optional;

/**
 * Follows a leader, or waits for one. A learner is a follower whose timeout never makes it
 * campaign.
 */
final class Follower implements RoleState {

  private final Node node;
  private final Roles roles;
  private long electionDeadlineNanos;

  /** When the last heartbeat of the current leader came; 0 before the first. */
  private long heartbeatNanos;

  Follower(Node node, Roles roles) {
    this.node = node;
    this.roles = roles;
    restartTimeout();
  }

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  /** Restarts the election timeout, after a message from the leader or after granting a vote. */
  void restartTimeout() {
    electionDeadlineNanos = node.randomElectionDeadline();
  }

  /** Heartbeats have a fixed interval, so a late one shows that a member lacks CPU time. */
  void onHeartbeat() {
    if (heartbeatNanos > 0) {
      node.noteSilence(node.now() - heartbeatNanos);
    }
    heartbeatNanos = node.now();
  }

  private long campaignNanos() {
    return electionDeadlineNanos + node.marginNanos() + node.standBackNanos();
  }

  @Override
  public long dueNanos() {
    return waitsForNobody() ? node.now() : Math.max(campaignNanos(), node.boundUntilNanos());
  }

  @Override
  public void tick() {
    // Time spent waiting for a CPU does not count. The leader may run on the same busy machine, so
    // its heartbeats may be late or still unread.
    electionDeadlineNanos += node.late();
    boolean waits = node.now() < campaignNanos() || node.isBoundByFormerLife();
    if (waits && !waitsForNobody()) {
      return;
    }
    if (node.mayCampaign()) {
      roles.becomePreCandidate(); // a sole voter wins with its own vote
    } else {
      node.follow(Optional.empty());
      restartTimeout();
    }
  }

  /**
   * Whether this node may campaign without waiting for a timeout. A sole voter may, once its
   * configuration is committed. Until then, the leader that appended that configuration still
   * leads, and may hold a lease.
   */
  private boolean waitsForNobody() {
    return node.isSoleVoter() && node.isConfigurationCommitted();
  }
}
