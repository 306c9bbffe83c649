package sys.storage.harness.simulation.node;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sys.storage.raft.node.lease.Lessor;
import sys.storage.raft.node.lease.RenewalResult;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.ProposalResult;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.Scheduler;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;

/**
 * Runs the real lease logic of a leader. The timeline replaces the lessor's thread, and commands of
 * the {@link RegisterMachine} replace etcd's commands.
 */
public final class SimulatedLessor implements Lessor.Leases, Scheduler {

  private final Life life;
  private final LocalClock clock;
  private final LeaseTable leases;
  private final Lessor lessor;

  SimulatedLessor(Life life, LocalClock clock, LeaseTable leases) {
    this.life = life;
    this.clock = clock;
    this.leases = leases;
    this.lessor = new Lessor(this, this);
  }

  private long now() {
    return clock.nanos();
  }

  @Override
  public long nanos() {
    return now();
  }

  @Override
  public void after(long nanos, Runnable task) {
    life.after(nanos, task);
  }

  @Override
  public OptionalLong grantedBy(byte[] command) {
    return command[0] == 'g'
        ? OptionalLong.of(LeaseCommand.decode(ByteBuffer.wrap(command)).id())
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

  /** Checks for expired leases as often as a real member does, until the process ends. */
  void watch(Supplier<Optional<RaftMember>> member) {
    life.after(
        Lessor.LOOK_NANOS,
        () -> {
          member.get().ifPresent(lessor::look);
          watch(member);
        });
  }

  @Override
  public SortedMap<Long, Long> granted() {
    return leases.granted();
  }

  @Override
  public OptionalLong secondsOf(long id) {
    return leases.secondsOf(id);
  }

  @Override
  public CompletableFuture<?> revoke(RaftMember leader, long id) {
    return done(
        new LeaseCommand.Revoke(id, true),
        leader.proposeForCluster(new LeaseCommand.Revoke(id, true).encode()));
  }

  private static CompletableFuture<Boolean> done(
      LeaseCommand command, CompletableFuture<ProposalResult> proposal) {
    return proposal.thenApply(
        outcome -> {
          if (outcome instanceof ProposalResult.Applied(long _, byte[] reply)
              && LeaseCommand.isDone(reply)) {
            return true;
          }
          throw new IllegalStateException(command + " came to " + outcome);
        });
  }

  /**
   * Executes a client's lease command.
   *
   * @param answer receives true if the command took effect; after false, it may still have done so
   */
  void execute(RaftMember leader, LeaseCommand command, Consumer<Boolean> answer) {
    byte[] encoded = command.encode();
    CompletableFuture<CommandResult> done =
        command instanceof LeaseCommand.Grant
            ? lessor.grant(command.id(), () -> leader.execute(encoded))
            : leader.execute(encoded);
    var unused =
        done.thenAccept(
            result ->
                answer.accept(
                    result instanceof CommandResult.Executed(long _, byte[] reply)
                        && LeaseCommand.isDone(reply)));
  }

  void renew(RaftMember leader, long id, Consumer<RenewalResult> answer) {
    var unused = lessor.renew(leader, id, Runnable::run).thenAccept(answer);
  }
}
