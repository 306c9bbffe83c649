package sys.storage.raft.engine.store;

import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.store.lease.Lessor;

/** Answers encoded queries from the leader's state. */
@FunctionalInterface
public interface Queries {
  /**
   * Answers a query. Must not block.
   *
   * @param forwarded whether another member has sent the query, so that no call on this member has
   *     reserved memory for the reply
   * @return a result in the form of an etcd command's, with the index 0
   */
  CompletableFuture<CommandResult> answer(
      RaftMember leader, Lessor lessor, byte[] query, boolean forwarded);
}
