package sys.storage.harness.testbed.figures;

import java.util.List;
import sys.storage.harness.testbed.history.Operation;

/** Acknowledged writes over time. */
public final class Throughput {

  private Throughput() {}

  /** Returns the acknowledged writes per second within the window, or 0 for an empty window. */
  public static double acknowledgedPerSecond(List<Operation> operations, Window window) {
    if (window.nanos() == 0) {
      return 0;
    }
    long count =
        operations.stream()
            .filter(Operation::acknowledgedPut)
            .filter(put -> window.contains(put.recorded().returnTime()))
            .count();
    return count * 1e9 / window.nanos();
  }

  /**
   * Splits the window into {@code buckets} equal parts, and returns the acknowledged writes per
   * second of each part, in order. Charts of a run are drawn from this series.
   */
  public static double[] series(List<Operation> operations, Window window, int buckets) {
    var counts = new double[buckets];
    double bucketNanos = Math.max(1, window.nanos()) / (double) buckets;
    for (Operation operation : operations) {
      long atNanos = operation.recorded().returnTime();
      if (operation.acknowledgedPut() && window.contains(atNanos)) {
        int bucket = (int) ((atNanos - window.fromNanos()) / bucketNanos);
        counts[Math.min(bucket, buckets - 1)] += 1e9 / bucketNanos;
      }
    }
    return counts;
  }
}
