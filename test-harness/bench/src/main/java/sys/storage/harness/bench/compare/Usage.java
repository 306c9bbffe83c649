package sys.storage.harness.bench.compare;

/**
 * The counters of a store's members since they started.
 *
 * @param writes the number of writes that took effect, as counted by the leader
 * @param fsyncs the number of log fsyncs, summed over all members
 * @param processorNanos the CPU time, summed over all members
 */
public record Usage(long writes, long fsyncs, long processorNanos) {

  /** Returns how much the counters have grown since an earlier reading. */
  Usage since(Usage earlier) {
    return new Usage(
        writes - earlier.writes, fsyncs - earlier.fsyncs, processorNanos - earlier.processorNanos);
  }
}
