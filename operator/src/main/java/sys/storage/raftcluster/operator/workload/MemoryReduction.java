package sys.storage.raftcluster.operator.workload;

import java.util.Optional;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * An update that may leave the members less memory than they have. No other update is ever refused
 * for its memory, so a full cluster can still get a new image or a little more room. Sizes are in
 * MiB.
 */
public final class MemoryReduction {

  /**
   * An update begins only with one part in this many to spare, and is undone only with none. The
   * gap keeps data of a varying size from restarting members again and again.
   */
  private static final long SPARE_PART = 20;

  /** The suggested limit is a multiple of this size. */
  private static final long STEP = 64;

  private final Optional<PodMemory> from;
  private final PodMemory to;
  private final Optional<Long> explicitData;
  private final boolean begun;

  /**
   * Describes the update to a spec.
   *
   * @param from empty if the StatefulSet is missing
   */
  MemoryReduction(Optional<PodMemory> from, RaftClusterSpec spec, boolean begun) {
    this.from = from;
    this.to = PodMemory.of(spec.resources(), spec.env());
    this.explicitData = PodMemory.directMemory(spec.env());
    this.begun = begun;
  }

  /** Whether the StatefulSet's template already has the new sizes. */
  public boolean hasBegun() {
    return begun;
  }

  /** Whether the update must not begin or go on. A size of 0 is unknown, and refuses nothing. */
  public boolean isRefusedFor(long data) {
    if (from.isEmpty()) {
      return to.limit().isPresent() && to.isFarTooSmallFor(data);
    }
    // Pods that hold far more than their template allows have got their limit from a LimitRange.
    boolean lowers = to.capacity() < from.get().capacity() || from.get().isFarTooSmallFor(data);
    return lowers && to.capacity() < (begun ? data : withSpare(data));
  }

  /** Returns the reason for the refusal, with the sizes that would be accepted. */
  public String refusal(long data) {
    long limit = MemorySplit.SMALLEST_LIMIT;
    while (MemorySplit.of(limit).capacity() < withSpare(data)) {
      limit += STEP;
    }
    long direct = MemorySplit.of(limit).data();
    return ("the update is refused, because the data needs %d MiB with its reserve, and the new pods"
            + " would be full at %d MiB: delete keys, or set spec.resources.limits.memory to at"
            + " least %dMi%s")
        .formatted(
            withSpare(data),
            to.capacity(),
            limit,
            explicitData.filter(size -> size < direct).isPresent()
                ? " and the direct memory in spec.env (%s) to at least %dm"
                    .formatted(JvmMemoryBudget.DATA, direct)
                : "");
  }

  private static long withSpare(long data) {
    return data + Math.ceilDiv(data, SPARE_PART);
  }
}
