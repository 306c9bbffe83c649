package sys.storage.raft.engine.store.lease;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;

/** The leases of a {@link ReadableState}, which commands of the etcd API grant and revoke. */
public record StoredLeases(ReadableState state) implements Lessor.Leases {
  private static final Logger log = LoggerFactory.getLogger(StoredLeases.class);

  @Override
  public boolean exist() {
    return state.leaseCount() > 0;
  }

  @Override
  public SortedMap<Long, Long> granted() {
    return state.leases();
  }

  @Override
  public LeaseJournal.Changes changes(LeaseJournal.Position since) {
    return state.leaseChanges(since);
  }

  @Override
  public int countKeys(long id, int limit) {
    return state.keysOfLease(id, Optional.empty(), limit).size();
  }

  @Override
  public OptionalLong secondsOf(long id) {
    return state.secondsOfLease(id);
  }

  @Override
  public OptionalLong grantedBy(byte[] command) {
    try {
      ByteBuffer bare = CommandWithCaller.decode(ByteBuffer.wrap(command)).command();
      if (!EtcdCommand.isOne(bare) || !EtcdCommand.isLeaseGrant(bare)) {
        return OptionalLong.empty();
      }
      return switch (EtcdCommand.decode(bare)) {
        case LeaseGrantRequest grant -> OptionalLong.of(grant.getID());
        case LimitedGrantRequest limited -> OptionalLong.of(limited.getGrant().getID());
        default -> OptionalLong.empty();
      };
    } catch (EtcdFailure | IllegalArgumentException _) {
      return OptionalLong.empty(); // The state machine rejects a malformed command.
    }
  }

  @Override
  public boolean wasCreated(byte[] reply) {
    return EtcdCommand.isDone(reply);
  }

  @Override
  public CompletableFuture<Optional<EtcdFailure.Reason>> renewalDenial(Caller caller, long id) {
    if (!state.rights().areChecked()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    // The caller is an event loop, which must not wait while a long command holds the state.
    return state
        .readAtOnce(() -> Optional.of(CompletableFuture.completedFuture(denial(caller, id))))
        .orElseGet(() ->
            CompletableFuture.supplyAsync(() -> denial(caller, id), Thread::startVirtualThread));
  }

  private Optional<EtcdFailure.Reason> denial(Caller caller, long id) {
    try {
      state.requireKeysOfLease(PermissionChecker.Use.WRITE, caller, id);
      return Optional.empty();
    } catch (EtcdFailure refused) {
      return Optional.of(refused.reason());
    }
  }

  @Override
  public CompletableFuture<?> revoke(RaftMember leader, long id) {
    log.debug("lease {} has expired", Long.toHexString(id));
    return execute(
        leader,
        EtcdCommand.encode(
            EtcdCommand.Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id).build()));
  }

  @Override
  public LeaseSilence silence() {
    return state.leaseSilence();
  }

  @Override
  public CompletableFuture<Boolean> record(RaftMember leader, LeaseSilenceRequest news) {
    return execute(leader, EtcdCommand.encode(EtcdCommand.Kind.LEASE_SILENCE, news))
        .thenApply(result ->
            result instanceof CommandResult.Executed(long _, byte[] reply)
                && EtcdCommand.isDone(reply));
  }

  private CompletableFuture<CommandResult> execute(RaftMember leader, byte[] command) {
    return leader.executeForCluster(
        state.rights().accounts().enabled()
            ? CommandWithCaller.encode(Caller.CLUSTER, command)
            : command);
  }
}
