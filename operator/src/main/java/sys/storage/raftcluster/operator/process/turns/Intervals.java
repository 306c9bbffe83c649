package sys.storage.raftcluster.operator.process.turns;

import java.time.Duration;

/** The intervals of checks that only guard against a missed event. */
public final class Intervals {

  private static final int SMALL_FLEET = 5;
  private static final int MOST_TIMES = 10;

  private Intervals() {}

  /** Lengthens an interval up to tenfold with the number of clusters, to spare the API server. */
  public static Duration stretched(Duration interval, int clusters) {
    return interval.multipliedBy(Math.clamp(Math.ceilDiv(clusters, SMALL_FLEET), 1, MOST_TIMES));
  }
}
