package sys.storage.harness.simulation.invariant;

import sys.storage.raft.core.CoreStatus;

/** A snapshot covers every compacted entry (section 5.1), even when the volume is nearly full. */
final class SnapshotCoversCompacted extends Invariant {

  @Override
  protected void turned(Turn turn) {
    CoreStatus after = turn.after();
    if (after.firstIndex() > turn.before().firstIndex()) {
      require(
          after.firstIndex() <= after.snapshotIndex() + 1,
          turn.member(),
          "the log begins at %d, the newest snapshot ends at %d",
          after.firstIndex(),
          after.snapshotIndex());
    }
  }
}
