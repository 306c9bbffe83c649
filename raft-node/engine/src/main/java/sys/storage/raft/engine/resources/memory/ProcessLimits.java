package sys.storage.raft.engine.resources.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The resources that a {@link MemoryAccount} divides.
 *
 * @param heapBytes the heap that the limits divide; see {@link #dividedHeap}
 * @param directBytes the JVM's {@code -XX:MaxDirectMemorySize}
 * @param spoolBytes the total size of the temporary files
 */
public record ProcessLimits(
    long heapBytes, long directBytes, long spoolBytes, long fileDescriptors) {

  private static final long SPOOL_BYTES = 1L << 30;

  /** What classes, metrics and the recent log entries take, whatever the size of the heap. */
  private static final long PROGRAM_BYTES = 24 << 20;

  /** Sockets, TLS and log files may use one part in this many of the direct memory. */
  private static final int IO_PART = 16;

  private static final int HEAP_BYTES_PER_CONNECTION = 32 << 10;

  /** A connection has a socket, a temporary file for the request and another for the response. */
  private static final int FILES_PER_CONNECTION = 3;

  private static final int MIN_CONNECTIONS = 64;

  /** The heap that a lease takes on the leader. */
  private static final int LEASE_BYTES = 256;

  /** Leases may take one part in this many of the heap. */
  private static final int LEASES_PART = 8;

  /** A session and its copy in a snapshot take about a third of this. */
  private static final int HEAP_BYTES_PER_SESSION = 1 << 10;

  /** Reads the limits of this JVM. */
  public static ProcessLimits ofThisProcess() {
    long heap = Runtime.getRuntime().maxMemory();
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long direct = Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
            ? system.getMaxFileDescriptorCount()
            : Integer.MAX_VALUE;
    // Without the option, the JVM allows as much direct memory as heap.
    return new ProcessLimits(dividedHeap(heap), direct > 0 ? direct : heap, SPOOL_BYTES, files);
  }

  /**
   * The limits suit the default heap, of which the program takes a tenth. In a smaller heap its
   * part is larger, so clients must get less, or their leaks together would end the member.
   */
  static long dividedHeap(long heapBytes) {
    return Math.clamp((heapBytes - PROGRAM_BYTES) * 9 / 8, heapBytes / 2, heapBytes);
  }

  /** Returns the direct memory for keys, values and their history. */
  public long stateBytes() {
    return directBytes - ioBytes();
  }

  long ioBytes() {
    return directBytes / IO_PART;
  }

  /** Returns the connection limit of each client port. */
  public int connectionsPerPort() {
    long most =
        Math.min(heapBytes / HEAP_BYTES_PER_CONNECTION, fileDescriptors / FILES_PER_CONNECTION);
    return Math.clamp(most, MIN_CONNECTIONS, Integer.MAX_VALUE);
  }

  /** Returns how many sessions of the HTTP API fit, which the feature level may limit further. */
  public int sessions() {
    return Math.clamp(heapBytes / HEAP_BYTES_PER_SESSION, 1, Integer.MAX_VALUE);
  }

  /** Returns how many leases may exist at once. */
  public long leases() {
    return heapBytes / LEASES_PART / LEASE_BYTES;
  }
}
