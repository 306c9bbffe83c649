package sys.storage.raft.server.process.limits;

import java.util.stream.LongStream;
import sys.storage.raft.client.settings.MemorySplit;

/**
 * Divides the platform threads that a member can afford. Work beyond them runs on virtual threads.
 *
 * @param threads what both the limit on tasks and the JVM's part of the memory allow
 */
public record ThreadBudget(int threads) {

  /** With fewer tasks, a member of a large cluster may lack a thread that it cannot do without. */
  static final int FEWEST = 100;

  /** The JVM's services, the lanes, timers, links, Netty's loop, and the threads of a shutdown. */
  private static final int FIXED = 56;

  /** A compiler, a carrier, a poller, and a worker of the common pool. */
  private static final int PER_PROCESSOR = 4;

  /** Each of the three HTTP ports has a part, and the three HTTP clients share the fourth. */
  private static final int POOL_PARTS = 4;

  private static final int CLIENTS = 3;

  /** The processors get one in this many of the threads that are not fixed. */
  private static final int PROCESSORS_PART = 5;

  static ThreadBudget of(CgroupLimits limits) {
    // A thread takes about 0.3 MiB, so the threads fill at most three eighths of the reserve.
    LongStream byMemory = limits.memory().stream().map(it -> MemorySplit.reserve(it) * 5 / 4);
    long threads =
        LongStream.concat(byMemory, limits.tasks().stream()).min().orElse(Long.MAX_VALUE);
    return new ThreadBudget(Math.clamp(threads, 0, Integer.MAX_VALUE));
  }

  /** Returns the most processors by which the JVM and the libraries may size their pools. */
  int processors() {
    return Math.max(1, (threads - FIXED) / PROCESSORS_PART / PER_PROCESSOR);
  }

  /** Returns the platform threads of one HTTP port, of which one accepts and one selects. */
  public int perPort() {
    return Math.max(4, (threads - FIXED - PER_PROCESSOR * processors()) / POOL_PARTS);
  }

  /** Returns the platform threads of one HTTP client. */
  public int perClient() {
    return perPort() / CLIENTS;
  }
}
