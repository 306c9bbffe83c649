package sys.storage.raft.server.process;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;

/**
 * Transfers leadership before a member stops, so that the cluster need not wait for an election.
 */
final class LeadershipHandover {

  private static final Logger log = LoggerFactory.getLogger(LeadershipHandover.class);

  private static final long HAND_OVER_MILLIS = 1_000;

  private LeadershipHandover() {}

  /** Returns within a second, and says whether the member had a leadership to hand over. */
  static boolean run(RaftNode node) {
    Optional<RaftMember> leading =
        node.member().filter(member -> member.status().role() == Role.LEADER);
    if (leading.isEmpty() || leading.get().status().configuration().voters().size() < 2) {
      return false;
    }
    RaftMember member = leading.get();
    CoreStatus status = member.status();
    try {
      Optional<MemberId> anyone = Optional.empty();
      var reply =
          member
              .request(id -> new Event.TransferLeadership(id, anyone, status.operatorEpoch()))
              .get(HAND_OVER_MILLIS, TimeUnit.MILLISECONDS);
      log.info("leadership handed over: {}", reply);
    } catch (TimeoutException | ExecutionException e) {
      log.info("leadership was not handed over in time; the others will elect a leader");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
