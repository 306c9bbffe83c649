package sys.storage.raftcluster.operator.pass.report;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus.Peer;
import sys.storage.raft.client.admin.TransferStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.MemberRole;
import sys.storage.raftcluster.api.MemberStatus;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.plan.Situation;

/** Builds the entries of {@code status.members}. */
final class MemberStatuses {

  private MemberStatuses() {}

  static MemberStatus of(Situation situation, MemberId member, Instant now) {
    boolean leads = situation.leader().member().id().equals(member);
    Optional<Peer> peer = situation.peer(member);
    return new MemberStatus(
        member.name(),
        member.incarnation().toString(),
        leads ? MemberRole.LEADER : role(situation, member),
        leads || peer.map(p -> p.active() && p.caughtUp()).orElse(false),
        leads ? 0 : peer.map(p -> coarse(p.lag())).orElse(0L),
        leads ? text(now) : peer.map(p -> heartbeat(p, now)).orElse(""),
        node(situation.seen(), member),
        zone(situation.seen(), member),
        situation.leader().transferTo(Member.of(member)).map(TransferStatus::describe).orElse(""),
        votesIn(situation.configuration(), member));
  }

  private static String votesIn(Configuration configuration, MemberId member) {
    if (!configuration.isJoint() || !configuration.isVoter(member)) {
      return "";
    }
    if (!configuration.outgoing().contains(member)) {
      return "new";
    }
    return configuration.voters().contains(member) ? "both" : "old";
  }

  /** Builds the entry for a pod's member that is not in the configuration. */
  static MemberStatus outside(Observation seen, MemberId member) {
    return new MemberStatus(
        member.name(),
        member.incarnation().toString(),
        MemberRole.OUTSIDE,
        false,
        0,
        "",
        node(seen, member),
        zone(seen, member),
        "",
        "");
  }

  private static String node(Observation seen, MemberId member) {
    return seen.hasSuccessor(member)
        ? ""
        : seen.topology().podNodes().getOrDefault(member.name(), "");
  }

  private static String zone(Observation seen, MemberId member) {
    return Optional.ofNullable(seen.topology().nodes().get(node(seen, member)))
        .flatMap(KubernetesNode::zone)
        .orElse("");
  }

  private static MemberRole role(Situation situation, MemberId member) {
    Configuration configuration = situation.configuration();
    if (situation.isReadReplica(member)) {
      return MemberRole.READ_REPLICA;
    }
    if (configuration.voters().contains(member)) {
      return MemberRole.VOTER;
    }
    return configuration.outgoing().contains(member) ? MemberRole.LEAVING : MemberRole.LEARNER;
  }

  /** Rounds a lag up to a power of two. */
  static long coarse(long lag) {
    long highest = Long.highestOneBit(Math.max(0, lag));
    return lag <= highest ? highest : highest << 1;
  }

  private static String heartbeat(Peer peer, Instant now) {
    return peer.millisSinceContact() < 0 ? "" : text(now.minusMillis(peer.millisSinceContact()));
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
