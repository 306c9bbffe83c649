package sys.storage.raft.engine.member;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.member.RetryableRefusal.Why;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.settings.MemoryLimit;

/**
 * Tells {@link CapacityCheck} how much more data fits into the state's memory. The limit must be
 * enforced before a command enters the log. Otherwise all members would run out of memory at the
 * same entry. Not thread-safe.
 */
final class MemoryMonitor {

  private static final Logger log = LoggerFactory.getLogger(MemoryMonitor.class);

  /** A write above one part in this many of the capacity is too large to show a full store. */
  private static final int OVERSIZED_PART = 4;

  private final String member;
  private final StateMachine state;
  private final CapacityCheck capacity;
  private final long most;
  private volatile boolean full;

  /**
   * The size of a refused write that still does not fit. Large values never fill the last bytes, so
   * without it, their clients would be refused while the status reported nothing.
   */
  private long wantedBytes;

  /**
   * @param most bytes that the state may take
   */
  MemoryMonitor(String member, StateMachine state, CapacityCheck capacity, long most) {
    this.member = member;
    this.state = state;
    this.capacity = capacity;
    this.most = most;
    capacity.ignoreRefusalsAbove(MemoryLimit.fullAt(most) / OVERSIZED_PART);
    capacity.remeasureMemoryWith(() -> full ? 0 : left());
  }

  void look() {
    state.reclaimMemory();
    long left = left();
    long wanted = Math.max(wantedBytes, capacity.takeRefusedByMemory());
    boolean nowFull = left <= 0 || left < wanted;
    wantedBytes = nowFull ? wanted : 0;
    boolean changed = nowFull != full;
    full = nowFull;
    capacity.measured(CapacityCheck.Resource.MEMORY, nowFull ? 0 : left, Why.FULL, this::refusal);
    if (changed) {
      log.warn(
          "{}",
          full
              ? refusal()
              : "the state of %s fits in memory again: writes are accepted".formatted(member));
    }
  }

  private long left() {
    return MemoryLimit.fullAt(most) - state.memoryBytes();
  }

  private String refusal() {
    return "keys and values take %d of the %d MiB of memory that %s has for them. Delete keys, or give the members more memory. %s"
        .formatted(state.memoryBytes() >> 20, most >> 20, member, Remedy.MORE_MEMORY.text());
  }
}
