package sys.storage.harness.patience;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Watches who uses the processor time of this machine: this program with all that it has started,
 * or others. Looks twice a second from its start until it is closed.
 */
public final class ProcessorUse implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final Sum sum = new Sum(system.getAvailableProcessors());
  private final Thread looking = Thread.ofVirtual().unstarted(this::look);

  private ProcessorUse() {}

  public static ProcessorUse watch() {
    var use = new ProcessorUse();
    use.looking.start();
    return use;
  }

  /**
   * What was seen on average.
   *
   * @param othersShare part of all processor time that others used, 0 to 1
   * @param loadAverage processes that ran or wanted to, ours and others'
   */
  public record Seen(double othersShare, double loadAverage, int cores) {
    private static final double MOST_USED_BY_OTHERS = 0.2;

    /** Whether others used so much that a measured time says little about the product. */
    public boolean wasBusy() {
      return othersShare > MOST_USED_BY_OTHERS;
    }
  }

  /** Since the start; empty where the system does not tell, or nothing was seen yet. */
  public Optional<Seen> soFar() {
    return sum.average();
  }

  @Override
  public void close() {
    looking.interrupt();
  }

  private void look() {
    system.getCpuLoad(); // Each call tells of the time since the last one.
    sum.own(ownNanos());
    long atNanos = System.nanoTime();
    while (true) {
      try {
        Thread.sleep(INTERVAL);
      } catch (InterruptedException e) {
        return;
      }
      double load = system.getCpuLoad();
      long own = sum.own(ownNanos());
      long now = System.nanoTime();
      sum.add(now - atNanos, load, own, system.getSystemLoadAverage());
      atNanos = now;
    }
  }

  private static Map<Long, Long> ownNanos() {
    var nanos = new HashMap<Long, Long>();
    ProcessHandle self = ProcessHandle.current();
    Stream.concat(Stream.of(self), self.descendants())
        .forEach(process ->
            process
                .info()
                .totalCpuDuration()
                .ifPresent(used -> nanos.put(process.pid(), used.toNanos())));
    return nanos;
  }

  /** What was seen so far, added up. */
  static final class Sum {

    private final int cores;
    private Map<Long, Long> before = Map.of();
    private double totalNanos;
    private double othersNanos;
    private double loadNanos;

    Sum(int cores) {
      this.cores = cores;
    }

    /**
     * How much processor time our processes have used since the last call.
     *
     * @param now what each has used since it began, by its pid
     */
    long own(Map<Long, Long> now) {
      long used = 0;
      for (Map.Entry<Long, Long> process : now.entrySet()) {
        used += Math.max(0, process.getValue() - before.getOrDefault(process.getKey(), 0L));
      }
      before = now;
      return used;
    }

    /**
     * @param load part of all processor time that was used, 0 to 1; negative: unknown
     */
    synchronized void add(long nanos, double load, long ownNanos, double loadAverage) {
      if (load < 0) {
        return;
      }
      totalNanos += nanos;
      othersNanos += Math.max(0, load * nanos * cores - ownNanos);
      loadNanos += loadAverage * nanos;
    }

    synchronized Optional<Seen> average() {
      return totalNanos == 0
          ? Optional.empty()
          : Optional.of(new Seen(othersNanos / totalNanos / cores, loadNanos / totalNanos, cores));
    }
  }
}
