package sys.storage.harness.simulation.world.client;

/**
 * When an operation began.
 *
 * @param newestIndex the highest log index acknowledged before the operation began
 * @param time the time on the logical clock of {@link ToldHistory}
 */
public record OperationStart(long newestIndex, long time) {}
