package sys.storage.harness.simulation.world.network;

/**
 * How the network behaves on links that are not cut.
 *
 * @param loss the fraction of messages that never arrive
 * @param duplication the fraction of messages that arrive twice
 * @param fastestNanos the shortest delay of a message
 * @param slowestNanos the longest delay; differing delays reorder messages
 */
public record NetworkOptions(
    double loss, double duplication, long fastestNanos, long slowestNanos) {

  /** Nothing is lost, and little is reordered. */
  public static final NetworkOptions CALM = new NetworkOptions(0, 0, 100_000, 500_000);
}
