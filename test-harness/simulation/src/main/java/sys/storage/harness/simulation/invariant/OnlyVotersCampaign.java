package sys.storage.harness.simulation.invariant;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.LoggedConfiguration;
import sys.storage.raft.core.message.Message;

/**
 * Only a voter campaigns, or a former voter whose removal is not yet committed (section 4.2.2).
 * Learners, retired members and other members outside the configuration never campaign.
 */
final class OnlyVotersCampaign extends Invariant {

  /** The last term in which each member was both a candidate and a voter since it started. */
  private final Map<MemberId, Long> candidacies = new HashMap<>();

  @Override
  protected void started(MemberHistory member) {
    candidacies.remove(member.id());
    require(
        !member.isRetired() || member.status().orElseThrow().role() == Role.RETIRED,
        member,
        "has recorded its removal, and starts in a role that may campaign");
  }

  @Override
  protected void turned(Turn turn) {
    Role role = turn.after().role();
    if (role == Role.PRE_CANDIDATE || role == Role.CANDIDATE) {
      requireVoter(turn.member(), turn.after().term());
    }
    if (role == Role.CANDIDATE) {
      candidacies.put(turn.member().id(), turn.after().term());
    }
  }

  @Override
  protected void sent(MemberHistory sender, Message message) {
    long term = message.envelope().term();
    switch (message) {
      case Message.PreVoteRequest _ -> requireVoter(sender, term);
      case Message.VoteRequest _ -> {
        // The request waited for the sender's own vote to become durable. Meanwhile another member
        // may have won that term and truncated the configuration that made the sender a voter.
        if (candidacies.getOrDefault(sender.id(), 0L) == term) {
          require(!sender.isRetired(), sender, "campaigns in term %d, and is retired", term);
        } else {
          requireVoter(sender, term);
        }
      }
      default -> {}
    }
  }

  private void requireVoter(MemberHistory member, long term) {
    LoggedConfiguration now = member.memory().configuration();
    LoggedConfiguration before = member.memory().configurationBefore(now.index());
    require(
        !member.isRetired()
            && (now.configuration().isVoter(member.id())
                || before.configuration().isVoter(member.id())),
        member,
        "campaigns in term %d, and is no voter of %s",
        term,
        now);
  }
}
