package sys.storage.raft.server.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.MemberView;

/**
 * Keeps a stopping voter until the leader has a majority without it. A new leader may have won with
 * this member's vote, and would step down if this member left before a third one has answered.
 */
final class RemainingMajority {
  private static final Logger log = LoggerFactory.getLogger(RemainingMajority.class);

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private RemainingMajority() {}

  static void await(Engine engine) {
    long began = System.nanoTime();
    try {
      while (isNeeded(engine)) {
        if (System.nanoTime() - began > LONGEST_WAIT.toNanos()) {
          log.warn(
              "no leader has a majority without this member, so writes may pause: check the other voters");
          return;
        }
        Thread.sleep(INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isNeeded(Engine engine) throws InterruptedException {
    MemberId self = engine.node.self();
    Optional<CoreStatus> own =
        engine.node.view().map(MemberView::status).filter(it -> it.configuration().isVoter(self));
    // Waiting cannot help if too few of the others run, as when all members stop together.
    if (own.isEmpty() || !isMajority(own.get().configuration(), engine.transport::reaches)) {
      return false;
    }
    Optional<MemberId> leader = own.get().leader();
    if (leader.isEmpty() || LeadershipHandover.run(engine.node)) {
      return true;
    }
    try {
      NodeStatus status = engine.reports.read(leader.get(), "/admin/status", NodeStatus.class);
      return !status.isLeader()
          || !isMajority(
              own.get().configuration(),
              voter -> !voter.equals(self) && follows(Member.of(voter), status));
    } catch (IOException _) {
      return true;
    }
  }

  private static boolean follows(Member voter, NodeStatus leader) {
    return voter.equals(leader.member())
        || leader.peers().stream()
            .anyMatch(it -> it.member().equals(voter) && it.caughtUp() && it.matchIndex() > 0);
  }

  private static boolean isMajority(Configuration configuration, Predicate<MemberId> counts) {
    return Stream.of(configuration.voters(), configuration.outgoing())
        .allMatch(voters ->
            voters.isEmpty() || voters.stream().filter(counts).count() > voters.size() / 2);
  }
}
