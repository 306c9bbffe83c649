package sys.storage.harness.simulation.world.node;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;

/** The leases of a {@link RegisterMachine}, which has no users and no permissions. */
record RegisterLeases(LeaseTable table) implements Lessor.Leases {

  @Override
  public boolean exist() {
    return !table.granted().isEmpty();
  }

  @Override
  public SortedMap<Long, Long> granted() {
    return table.granted();
  }

  @Override
  public LeaseJournal.Changes changes(LeaseJournal.Position since) {
    return table.changes(since);
  }

  @Override
  public int countKeys(long id, int limit) {
    // A key stands for a whole batch, so that the few leases of a run expire in several batches.
    return table.hasKeys(id) ? limit : 0;
  }

  @Override
  public OptionalLong secondsOf(long id) {
    return table.secondsOf(id);
  }

  @Override
  public OptionalLong grantedBy(byte[] command) {
    return Command.decode(ByteBuffer.wrap(command)) instanceof LeaseCommand.Grant grant
        ? OptionalLong.of(grant.id())
        : OptionalLong.empty();
  }

  @Override
  public boolean wasCreated(byte[] reply) {
    return LeaseCommand.isDone(reply);
  }

  @Override
  public CompletableFuture<Optional<EtcdFailure.Reason>> renewalDenial(Caller caller, long id) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletableFuture<?> revoke(RaftMember leader, long id) {
    return leader.executeForCluster(new LeaseCommand.Revoke(id, true).encode());
  }

  @Override
  public LeaseSilence silence() {
    return table.silence();
  }

  @Override
  public CompletableFuture<Boolean> record(RaftMember leader, LeaseSilenceRequest news) {
    return leader
        .executeForCluster(new SilenceCommand(news).encode())
        .thenApply(CommandResult.Executed.class::isInstance);
  }
}
