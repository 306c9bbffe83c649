package sys.storage.raft.engine.standby;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.util.UUID;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand.HandOver;

/** The calls that a standby makes to its primary. Each blocks, and may be repeated. */
public interface PrimaryClient {

  /** Thrown when a member of the primary is running, but does not serve the call. */
  sealed class Refused extends IOException {
    @Serial private static final long serialVersionUID = 1;

    public Refused(String message) {
      super(message);
    }
  }

  /** Thrown when an etcd does not accept the credentials, or their user lacks the role root. */
  final class LoginRefused extends Refused {
    @Serial private static final long serialVersionUID = 1;

    public LoginRefused(String message) {
      super(message);
    }
  }

  /** The number of addresses that failing calls try in turn. */
  int endpoints();

  /** See {@link CommittedLogReader#read}. */
  PrimaryLogPage read(UUID epoch, long after) throws IOException, InterruptedException;

  /** Asks a member of the primary to take a snapshot, and starts receiving it. */
  Snapshot snapshot() throws IOException, InterruptedException;

  /**
   * Asks the primary to end its epoch.
   *
   * @return true if the called cluster no longer accepts writes to the replicated data, because it
   *     has stopped accepting writes or holds unrelated data
   */
  boolean handOver(HandOver request) throws IOException, InterruptedException;

  /**
   * A snapshot that is being received.
   *
   * @param index the index of the snapshot's last entry in the primary's log
   * @param logTimeMillis the primary's log time at that entry
   * @param memoryBytes how much memory the primary uses for the data
   * @param body a stream of {@code bodyBytes} bytes; reading the last byte fails if the snapshot is
   *     damaged
   */
  record Snapshot(
      long index, long logTimeMillis, long memoryBytes, long bodyBytes, InputStream body)
      implements Closeable {

    @Override
    public void close() throws IOException {
      body.close();
    }
  }
}
