package sys.storage.raft.engine.resources.memory;

import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The parts into which a {@link MemoryAccount} divides a member's memory. The heap that no share
 * covers is for Raft, the execution of commands and the program itself.
 *
 * <p>A request that holds memory of one share may wait only for a share that is listed later. This
 * order prevents a deadlock between requests.
 *
 * <p>The rest of the heap, 11 parts in 32, also holds the leases and client sessions, which no
 * account counts. Leases take up to 4 parts. Sessions take up to 7, but only if 250,000 client IDs
 * write within a day. Health checks need no share. The JVM keeps about 3 % of the heap for garbage
 * collection, so the shares are that much smaller.
 */
public enum Share {
  CONNECTIONS("connections, calls and watches", ofHeap(10)),
  FRAMES("frames of /stream", ofHeap(1)),
  REQUESTS("requests in progress", ofHeap(3)),
  RESPONSES("responses that are being built", ofHeap(3)),
  /** No request waits for this share, because a {@link Spool} uses a file instead. */
  BUFFERS("data that waits for a client or a member", ofHeap(2)),
  MEMBERS("writes that other members have forwarded", ofHeap(1)),
  /** The admin port and the peer port. Clients cannot use this share. */
  ADMIN("admin calls", ofHeap(1)),
  /** Direct memory. The other half of the memory for I/O is left for reading and for the log. */
  SOCKETS("socket and TLS buffers", limits -> limits.ioBytes() / 2),
  /** Disk space. */
  FILES("temporary files", ProcessLimits::spoolBytes);

  private static final int HEAP_PARTS = 32;

  private final String purpose;

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final ToLongFunction<ProcessLimits> size;

  Share(String purpose, ToLongFunction<ProcessLimits> size) {
    this.purpose = purpose;
    this.size = size;
  }

  private static ToLongFunction<ProcessLimits> ofHeap(int parts) {
    return limits -> limits.heapBytes() * parts / HEAP_PARTS;
  }

  /** Returns the size of this share in bytes. */
  public long bytesOf(ProcessLimits limits) {
    return size.applyAsLong(limits);
  }

  /** Returns the name of this share in metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  String purpose() {
    return purpose;
  }
}
