package sys.storage.raft.engine.member;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sys.storage.raft.engine.member.RetryableRefusal.Why;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;

/**
 * Decides whether the volume and the memory have space for a command. Each resource is measured
 * periodically. In between, the size of each admitted command is subtracted from the space that was
 * last measured. Commands that write no value are always admitted, because deletions free space.
 * Thread-safe.
 *
 * <p>The leader checks only its own volume. A follower whose volume fills up stops appending until
 * it has space, and the others continue without it.
 */
final class CapacityCheck {

  /** A resource that can run out. */
  enum Resource {
    VOLUME,
    MEMORY
  }

  /** The result of a measurement, and whether it has caused a command to be refused. */
  private record Allowance(
      AtomicLong bytes, Why why, Supplier<String> refusal, AtomicBoolean refused) {

    /** Subtracts the command's size, unless the command writes values and does not fit. */
    boolean charge(byte[] command) {
      long left;
      do {
        left = bytes.get();
        if (left < command.length && writesValues(command)) {
          return false;
        }
      } while (!bytes.compareAndSet(left, left - command.length));
      return true;
    }
  }

  /** The size above which a command will not fit on the volume, however long its client waits. */
  record SizeLimit(long bytes, Supplier<String> refusal) {
    static final SizeLimit NONE = new SizeLimit(Long.MAX_VALUE, () -> "");
  }

  private final Map<Resource, Allowance> allowances = new ConcurrentHashMap<>();
  private final AtomicLong refusedByMemory = new AtomicLong();
  private final AtomicLong unansweredBytes = new AtomicLong();
  private volatile LongSupplier memoryLeft = () -> 0;
  private volatile long oversizedBytes = Long.MAX_VALUE;
  private volatile SizeLimit sizeLimit = SizeLimit.NONE;

  private volatile BooleanSupplier outdated = () -> false;

  /**
   * Holds values back once the last measurement proves too high. They could use up the log's last
   * segment before the next one.
   */
  void distrustWhen(BooleanSupplier outdated) {
    this.outdated = outdated;
  }

  /**
   * Lets a write that seems not to fit ask for the free memory again. The sizes of the admitted
   * commands overstate its use, because overwrites free memory, and it is allocated in segments.
   *
   * @param memoryLeft must not block
   */
  void remeasureMemoryWith(LongSupplier memoryLeft) {
    this.memoryLeft = memoryLeft;
  }

  /** Refuses larger commands as {@link Why#FULL}, which tells their clients not to retry. */
  void limitSize(SizeLimit limit) {
    sizeLimit = limit;
  }

  /**
   * Replaces the last measurement. A resource that was never measured is unlimited.
   *
   * @param bytes how many bytes may be added until the next measurement
   * @param why the reason for refusing commands once those bytes are used up
   * @param refusal the message of the refusal, which says what to do
   * @return whether a command was refused since the last measurement
   */
  boolean measured(Resource resource, long bytes, Why why, Supplier<String> refusal) {
    Allowance before =
        allowances.put(
            resource, new Allowance(new AtomicLong(bytes), why, refusal, new AtomicBoolean()));
    return before != null && before.refused.get();
  }

  /** Leaves larger commands out of {@link #takeRefusedByMemory}, where they would hide others. */
  void ignoreRefusalsAbove(long bytes) {
    oversizedBytes = bytes;
  }

  /** Returns the size of the largest command that memory has refused since the last call, or 0. */
  long takeRefusedByMemory() {
    return refusedByMemory.getAndSet(0);
  }

  /** Bytes that a resource can still take; NaN before the first measurement. */
  double left(Resource resource) {
    Allowance allowance = allowances.get(resource);
    return allowance == null ? Double.NaN : Math.max(0, allowance.bytes.get());
  }

  /** A message that says why new data is refused and what to do; empty while there is space. */
  Optional<String> full() {
    return allowances.values().stream()
        .filter(it -> it.why == Why.FULL && it.bytes.get() <= 0)
        .map(it -> it.refusal.get())
        .findFirst();
  }

  /**
   * Proposes an encoded command if there is space for it. A command that is refused, here or later,
   * gives its space back. Otherwise one client's refused writes would lock out the other clients.
   *
   * @return the result of the proposal; fails with {@link NodeBusyException} if there is no space
   */
  CompletableFuture<ProposalResult> admit(
      byte[] command, Supplier<CompletableFuture<ProposalResult>> proposal) {
    int size = command.length;
    unansweredBytes.addAndGet(size);
    var charged = new ArrayList<Allowance>(2);
    CompletableFuture<ProposalResult> result =
        refusal(command, charged)
            .map(CompletableFuture::<ProposalResult>failedFuture)
            .orElseGet(proposal);
    // The client learns the result last, so that its next write finds the room counted correctly.
    var answer = new CompletableFuture<ProposalResult>();
    var _ =
        result.whenComplete((outcome, failure) -> {
          unansweredBytes.addAndGet(-size);
          if (failure instanceof NodeBusyException || outcome instanceof ProposalResult.Refused) {
            charged.forEach(allowance -> allowance.bytes.addAndGet(size));
          }
          if (failure == null) {
            answer.complete(outcome);
          } else {
            answer.completeExceptionally(failure);
          }
        });
    return answer;
  }

  private Optional<NodeBusyException> refusal(byte[] command, List<Allowance> charged) {
    if (outdated.getAsBoolean() && writesValues(command)) {
      return Optional.of(
          new NodeBusyException(Why.OVERLOADED, "the volume has just refused data: retry later"));
    }
    SizeLimit limit = sizeLimit;
    if (command.length > limit.bytes && writesValues(command)) {
      // The refusal triggers a snapshot, which shows whether deletions have freed space.
      Optional.ofNullable(allowances.get(Resource.VOLUME)).ifPresent(it -> it.refused.set(true));
      return Optional.of(new NodeBusyException(Why.FULL, limit.refusal.get()));
    }
    for (Map.Entry<Resource, Allowance> measured : allowances.entrySet()) {
      boolean memory = measured.getKey() == Resource.MEMORY;
      // A full standby must be able to replace its data with a smaller snapshot.
      if (memory && StandbyCodec.isSpooled(command)) {
        continue;
      }
      Allowance allowance = measured.getValue();
      if (!allowance.charge(command) && !(memory && chargeRemeasured(allowance))) {
        allowance.refused.set(true);
        if (memory && command.length <= oversizedBytes) {
          // No room is left for an ordinary write, so the member reports at once that it is full.
          allowance.bytes.set(0);
          refusedByMemory.accumulateAndGet(command.length, Math::max);
        }
        return Optional.of(new NodeBusyException(allowance.why, allowance.refusal.get()));
      }
      charged.add(allowance);
    }
    return Optional.empty();
  }

  /** Renews the allowance if the memory has room for all unanswered commands, the caller's too. */
  private boolean chargeRemeasured(Allowance allowance) {
    // In this order, a command that is applied meanwhile is counted twice and never missed.
    long unanswered = unansweredBytes.get();
    long left = memoryLeft.getAsLong() - unanswered;
    if (left < 0 || refusedByMemory.get() > 0) {
      return false;
    }
    allowance.bytes.set(left);
    return true;
  }

  private static boolean writesValues(byte[] encoded) {
    if (StandbyCodec.isOne(encoded)) {
      return StandbyCodec.writesValues(encoded);
    }
    try {
      ByteBuffer command = CommandWithCaller.decode(ByteBuffer.wrap(encoded)).command();
      if (EtcdCommand.isOne(command)) {
        return EtcdCommand.writesValues(command);
      }
      return CommandCodec.decode(command).operations().stream()
          .anyMatch(Operation.Put.class::isInstance);
    } catch (IllegalArgumentException malformed) {
      return false; // The state machine rejects it, and says why.
    }
  }
}
