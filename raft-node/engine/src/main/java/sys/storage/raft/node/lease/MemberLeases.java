package sys.storage.raft.node.lease;

import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.CommandWithCaller;
import sys.storage.raft.node.state.command.EtcdCommand;

/** Connects a {@link Lessor} to a running member and its state. Thread-safe. */
public final class MemberLeases {

  private static final Logger log = LoggerFactory.getLogger(MemberLeases.class);

  private final RaftNode node;
  private final Lessor lessor;

  public MemberLeases(RaftNode node, KeyValueState state) {
    this.node = node;
    this.lessor = new Lessor(new Replicated(state), System::nanoTime);
  }

  public Lessor lessor() {
    return lessor;
  }

  /** Call this every {@link Lessor#LOOK_NANOS}. */
  public void revokeExpired() {
    node.member().ifPresent(lessor::look);
  }

  /** See {@link Lessor#renew}. The node must have joined a cluster. */
  public CompletableFuture<RenewalResult> renew(long id, Executor starter) {
    return lessor.renew(node.member().orElseThrow(), id, starter);
  }

  private record Replicated(KeyValueState state) implements Lessor.Leases {
    @Override
    public SortedMap<Long, Long> granted() {
      return state.leases();
    }

    @Override
    public OptionalLong secondsOf(long id) {
      return state.secondsOfLease(id);
    }

    @Override
    public CompletableFuture<?> revoke(RaftMember leader, long id) {
      log.debug("lease {} has expired", Long.toHexString(id));
      byte[] command =
          EtcdCommand.encode(
              EtcdCommand.Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id).build());
      return leader.executeForCluster(
          state.rights().areChecked()
              ? CommandWithCaller.encode(Caller.CLUSTER, command)
              : command);
    }
  }
}
