package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.admin.TransferProgress;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** Loads a snapshot of the primary by proposing it, part by part, to the standby's own log. */
public final class PrimarySnapshotLoader implements AutoCloseable {

  private static final int SMALLEST_PART_BYTES = 64 << 10;
  private static final int LARGEST_PART_BYTES = 1 << 20;

  /**
   * Parts are sized to take about this long. A part that the standby's members do not commit within
   * the time limit of a write would make the whole load start over.
   */
  private static final long PART_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LocalClusterAccess cluster;
  private final PrimaryClient.Snapshot snapshot;
  private final UUID id;
  private final long begunNanos;
  private long offset;
  private int partBytes = SMALLEST_PART_BYTES;

  public PrimarySnapshotLoader(LocalClusterAccess cluster, PrimaryClient.Snapshot snapshot) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.id = cluster.newId();
    this.begunNanos = cluster.nanos();
  }

  /**
   * Proposes the next part or, after the last part, the command that completes the load.
   *
   * @return whether anything is left
   */
  public boolean advance() throws IOException, InterruptedException {
    long left = snapshot.bodyBytes() - offset;
    if (left == 0) {
      cluster.execute(
          new StandbyCommand.LoadEnd(id, offset, snapshot.index(), snapshot.logTimeMillis()));
      return false;
    }
    long sinceNanos = cluster.nanos();
    byte[] part = snapshot.body().readNBytes((int) Math.min(left, partBytes));
    if (part.length == 0) {
      throw new IOException("the connection was closed before the snapshot was complete");
    }
    cluster.execute(new StandbyCommand.LoadPart(id, offset, part));
    offset += part.length;
    int next = cluster.nanos() - sinceNanos < PART_NANOS ? partBytes * 2 : partBytes / 2;
    partBytes = Math.clamp(next, SMALLEST_PART_BYTES, LARGEST_PART_BYTES);
    return true;
  }

  public String progress() {
    return "loading a snapshot of the primary: "
        + TransferProgress.after(cluster.nanos() - begunNanos, offset, snapshot.bodyBytes())
            .describe();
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
