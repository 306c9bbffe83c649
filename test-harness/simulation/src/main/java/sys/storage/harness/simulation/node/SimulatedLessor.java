package sys.storage.harness.simulation.node;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sys.storage.raft.node.lease.Lessor;
import sys.storage.raft.node.lease.RenewalResult;
import sys.storage.raft.node.member.ProposalResult;
import sys.storage.raft.node.member.RaftMember;

/**
 * Runs the real lease logic of a leader. The timeline replaces the lessor's thread, and commands of
 * the {@link RegisterMachine} replace etcd's commands.
 */
public final class SimulatedLessor implements Lessor.Leases {

  private final Life life;
  private final LocalClock clock;
  private final LeaseTable leases;
  private final Lessor lessor;

  SimulatedLessor(Life life, LocalClock clock, LeaseTable leases) {
    this.life = life;
    this.clock = clock;
    this.leases = leases;
    this.lessor = new Lessor(this, this::now);
  }

  private long now() {
    return clock.nanos();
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

  /** Proposes a command. The future fails if the command had no effect or may have had none. */
  private static CompletableFuture<Boolean> execute(RaftMember leader, LeaseCommand command) {
    return done(command, leader.propose(command.encode()));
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
    CompletableFuture<Boolean> done =
        command instanceof LeaseCommand.Grant
            ? lessor.grant(command.id(), () -> execute(leader, command))
            : execute(leader, command);
    var unused = done.whenComplete((_, failure) -> answer.accept(failure == null));
  }

  void renew(RaftMember leader, long id, Consumer<RenewalResult> answer) {
    var unused = lessor.renew(leader, id, Runnable::run).thenAccept(answer);
  }
}
