package sys.storage.raft.node.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.MemberView;

/** Renews leases on the leader, for the members that have forwarded their clients' requests. */
@FunctionalInterface
public interface Renewals {

  /**
   * Renews a lease. Must not block.
   *
   * @param renewal the caller, in the form that it has in a command, and the lease id (8 bytes)
   * @param starter lets the renewals of one frame share a confirmation of the leader
   * @return a result in the form of an etcd command's, with the index 0
   */
  CompletableFuture<CommandResult> renew(MemberView leader, byte[] renewal, Executor starter);
}
