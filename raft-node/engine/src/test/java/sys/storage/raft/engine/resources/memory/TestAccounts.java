package sys.storage.raft.engine.resources.memory;

import java.nio.file.Path;
import java.time.Duration;

/** Creates accounts whose limits do not depend on the JVM of the test. */
public final class TestAccounts {

  private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir", "/tmp"));
  private static final long GIBIBYTE = 1L << 30;

  private TestAccounts() {}

  /** Returns the account of a member with the default heap. */
  public static MemoryAccount ordinary() {
    return withHeap(256 << 20);
  }

  public static MemoryAccount withHeap(long bytes) {
    return of(bytes, GIBIBYTE, TEMPORARY, MemoryAccount.PATIENCE);
  }

  static MemoryAccount of(long heapBytes, long spoolBytes, Path directory, Duration patience) {
    var limits = new ProcessLimits(heapBytes, GIBIBYTE, spoolBytes, 1_000);
    return new MemoryAccount(limits, directory, patience);
  }

  /** Returns the bytes in use in all shares. */
  public static long usedBytes(MemoryAccount account) {
    long used = 0;
    for (Share share : Share.values()) {
      used += account.pool(share).usage().usedBytes();
    }
    return used;
  }
}
