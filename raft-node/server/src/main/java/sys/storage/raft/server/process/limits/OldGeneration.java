package sys.storage.raft.server.process.limits;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps garbage from enlarging the heap. The serial collector of Java 25 collects its old
 * generation only when that has reached its limit, and no option changes this. Under a steady load,
 * a member's memory would therefore grow for hours.
 */
public final class OldGeneration {

  /** Other collectors give their pools other names, and need no help. */
  static final String POOL = "Tenured Gen";

  /** A collection stops the member for about a tenth of a second, so it has to be rare. */
  private static final Duration INTERVAL = Duration.ofMinutes(4);

  /** A member without load stays below this size, and is never stopped. */
  private static final long SMALL_BYTES = 32L << 20;

  /** The pause grows with the objects that survive. With more than these, it risks an election. */
  private static final long MAX_SURVIVING_BYTES = 48L << 20;

  private OldGeneration() {}

  /** Checks the heap every few minutes, until the process ends. */
  public static void collectPeriodically() {
    Thread.ofVirtual().name("old-generation").start(OldGeneration::run);
  }

  private static void run() {
    try {
      while (true) {
        // Members that started together on one machine would otherwise compete for its processors.
        Thread.sleep(INTERVAL.plusSeconds(ThreadLocalRandom.current().nextInt(60)));
        collectIfGrown();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  static void collectIfGrown() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(POOL) && isWorthCollecting(pool)) {
        System.gc();
      }
    }
  }

  private static boolean isWorthCollecting(MemoryPoolMXBean pool) {
    long survived = pool.getCollectionUsage().getUsed();
    return survived <= MAX_SURVIVING_BYTES
        && pool.getUsage().getUsed() > Math.max(SMALL_BYTES, survived + survived / 2);
  }
}
