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

  /** The leader was heard, or a vote was granted: another timeout's patience. */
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
    return electionDeadlineNanos + node.marginNanos();
  }

  @Override
  public long dueNanos() {
    return waitsForNobody() ? node.now() : Math.max(campaignNanos(), node.boundUntilNanos());
  }

  @Override
  public void tick() {
    // Where this node waits for a processor, so does its leader on a machine that they share: its
    // heartbeats are late, or were not read yet.
    electionDeadlineNanos += node.late();
    boolean waits = node.now() < campaignNanos() || node.isBoundByFormerLife();
    if (waits && !waitsForNobody()) {
      return;
    }
    if (node.mayCampaign()) {
      roles.becomePreCandidate(); // which votes for itself
    } else {
      node.follow(Optional.empty());
      restartTimeout();
    }
  }

  /**
   * A sole voter need not be patient; but while the configuration that makes it one is not
   * committed, the leader that appended it still leads, perhaps under a lease.
   */
  private boolean waitsForNobody() {
    return node.isSoleVoter() && node.isConfigurationCommitted();
  }
}
