package sys.storage.harness.linearizability.search;

/**
 * The resource limits of a search. A search that reaches a limit returns {@link
 * SearchResult.Stopped}, and throws no error.
 *
 * @param millis the wall-clock time limit, at least 1
 * @param configurations the maximum number of configurations to visit, at least 1
 * @param bytes the maximum size of the search tables, at least 1 MiB. The history itself is not
 *     counted
 * @param whenFull what the search does when its tables reach {@code bytes}
 */
public record Limits(long millis, long configurations, long bytes, WhenFull whenFull) {

  /** What the search does when its tables reach the memory limit. */
  public enum WhenFull {
    /** The search ends. */
    STOP,
    /**
     * The search continues, but records no more configurations. The verdict stays correct, because
     * the records only prevent repeated work. The search may run until it reaches another limit.
     */
    FORGET
  }

  private static final long MEBIBYTE = 1 << 20;

  public Limits {
    if (millis < 1 || configurations < 1 || bytes < MEBIBYTE) {
      throw new IllegalArgumentException(
          "limits must be at least 1 ms, 1 configuration, 1048576 bytes: %d, %d, %d"
              .formatted(millis, configurations, bytes));
    }
  }

  /** Returns the default limits: one minute, and half of this JVM's maximum heap. */
  public static Limits standard() {
    return new Limits(
        60_000,
        Long.MAX_VALUE,
        Math.max(MEBIBYTE, Runtime.getRuntime().maxMemory() / 2),
        WhenFull.STOP);
  }

  public Limits withMillis(long limit) {
    return new Limits(limit, configurations, bytes, whenFull);
  }

  public Limits withConfigurations(long limit) {
    return new Limits(millis, limit, bytes, whenFull);
  }

  public Limits withBytes(long limit, WhenFull then) {
    return new Limits(millis, configurations, limit, then);
  }
}
