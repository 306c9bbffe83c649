package sys.storage.raft.client.settings;

/**
 * Divides a member's memory limit. The operator applies this formula to the limit in the spec, and
 * a member to that of its cgroup. The results are part of the pod template, so a change of the
 * formula restarts existing clusters. All sizes are in MiB.
 *
 * @param heap holds requests and data in transit
 * @param data the direct memory, which holds keys and values
 */
public record MemorySplit(long heap, long data) {

  public static final long SMALLEST_HEAP = 64;
  public static final long SMALLEST_DATA = 64;

  private static final long LARGEST_HEAP = 1024;
  private static final long SMALLEST_RESERVE = 128;

  /** The split of a lower limit exceeds that limit. */
  public static final long SMALLEST_LIMIT = SMALLEST_HEAP + SMALLEST_DATA + SMALLEST_RESERVE;

  /** The least direct memory with which a member starts. */
  public static final long LEAST_DATA = 20;

  /** The sizes in the member's {@code jvm.options}, which apply without a limit. */
  public static final MemorySplit DEFAULTS = new MemorySplit(256, 1024);

  public static MemorySplit of(long limit) {
    long spare = limit - SMALLEST_RESERVE - SMALLEST_DATA;
    long heap = Math.clamp(Math.min(limit * 3 / 8, spare), SMALLEST_HEAP, LARGEST_HEAP);
    return new MemorySplit(heap, Math.max(SMALLEST_DATA, limit - heap - reserve(limit)));
  }

  /** Returns the part of a limit for compiled code, classes, stacks and connection buffers. */
  public static long reserve(long limit) {
    return Math.max(SMALLEST_RESERVE, limit / 8);
  }

  public boolean fits(long limit) {
    return heap + data + reserve(limit) <= limit;
  }

  /** Predicts the sizes of a member that is given these sizes under a limit of its own. */
  public MemorySplit loweredTo(long limit) {
    long room = limit - reserve(limit);
    long lowered = Math.min(heap, Math.max(of(limit).heap, room - data));
    return new MemorySplit(lowered, Math.min(data, Math.max(LEAST_DATA, room - lowered)));
  }

  /**
   * Predicts the size of the state at which a member is full. A sixteenth of the direct memory is
   * for I/O. Of the rest, an eighth and 12 MiB stay free for deletions and commands in flight.
   */
  public long capacity() {
    return Math.max(0, data * 15 * 7 / (16 * 8) - 12);
  }
}
