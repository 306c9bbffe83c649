package sys.storage.harness.simulation.world.node;

import sys.storage.raft.core.CoreOptions;

/**
 * The options of the members in a run.
 *
 * @param segmentBytes size of a segment of the log
 * @param snapshotIntervalNanos time between snapshots, provided that the state has changed
 * @param slowestTurnNanos the longest time that an event waits for the event loop
 * @param slowestApplyNanos the longest time that committed entries wait to be applied
 */
public record NodeOptions(
    CoreOptions core,
    int segmentBytes,
    long snapshotIntervalNanos,
    long slowestTurnNanos,
    long slowestApplyNanos) {

  /** Heartbeats per election timeout. */
  private static final int HEARTBEATS = 6;

  /** A copy with another election timeout and a heartbeat interval to match. */
  NodeOptions withElectionTimeout(long nanos) {
    return new NodeOptions(
        new CoreOptions(
            nanos,
            nanos / HEARTBEATS,
            core.maxInflightMessages(),
            core.maxInflightBytes(),
            core.maxMessageBytes(),
            core.maxUncommittedBytes(),
            core.maxLogMemoryBytes(),
            core.maxApplyBytes(),
            core.snapshotChunkBytes(),
            core.snapshotBytesPerSecond(),
            core.trailingEntries(),
            core.promotionLagEntries(),
            core.leaseDriftFraction(),
            core.safetyMode()),
        segmentBytes,
        snapshotIntervalNanos,
        slowestTurnNanos,
        slowestApplyNanos);
  }
}
