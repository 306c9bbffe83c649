package sys.storage.raft.node.standby;

import java.io.IOException;
import java.util.UUID;
import sys.storage.raft.node.state.lineage.StandbyCommand;

/** Loads a snapshot of the primary by proposing it, part by part, to the standby's own log. */
final class PrimarySnapshotLoader implements AutoCloseable {

  private static final int PART_BYTES = 1 << 20;

  private final LocalClusterAccess cluster;
  private final PrimaryClient.Snapshot snapshot;
  private final UUID id;
  private long offset;

  PrimarySnapshotLoader(LocalClusterAccess cluster, PrimaryClient.Snapshot snapshot) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.id = cluster.newId();
  }

  /**
   * Proposes the next part or, after the last part, the command that completes the load.
   *
   * @return whether anything is left
   */
  boolean advance() throws IOException, InterruptedException {
    long left = snapshot.bodyBytes() - offset;
    if (left == 0) {
      cluster.execute(
          new StandbyCommand.LoadEnd(id, offset, snapshot.index(), snapshot.logTimeMillis()));
      return false;
    }
    byte[] part = snapshot.body().readNBytes((int) Math.min(left, PART_BYTES));
    if (part.length == 0) {
      throw new IOException("the connection was closed before the snapshot was complete");
    }
    cluster.execute(new StandbyCommand.LoadPart(id, offset, part));
    offset += part.length;
    return true;
  }

  String progress() {
    return "loading a snapshot of the primary: %d of %d bytes"
        .formatted(offset, snapshot.bodyBytes());
  }

  @Override
  public void close() {
    try {
      snapshot.close();
    } catch (IOException _) {
      // The rest of the snapshot is not needed.
    }
  }
}
