package sys.storage.raft.server.admin.adminapi;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;

/**
 * Keeps snapshots open while backups read them. Each snapshot stays open for at least a minute
 * after the last read. It therefore stays readable even if the member saves newer snapshots.
 * Thread-safe.
 */
final class OpenSnapshotRegistry {

  private static final Logger log = LoggerFactory.getLogger(OpenSnapshotRegistry.class);
  private static final Duration IDLE = Duration.ofMinutes(1);

  private final Map<Long, Held> held = new HashMap<>();

  private static final class Held {
    private final ExportedSnapshot snapshot;
    private long readNanos = System.nanoTime();

    private Held(ExportedSnapshot snapshot) {
      this.snapshot = snapshot;
    }
  }

  /** Takes ownership of a snapshot, and closes the snapshot once it is idle. */
  synchronized void hold(ExportedSnapshot snapshot) throws IOException {
    Held before = held.put(snapshot.metadata().index(), new Held(snapshot));
    if (before != null) {
      before.snapshot.close(); // The same file, opened once more.
    }
    if (held.size() == 1 && before == null) {
      Thread.ofVirtual().name("held-snapshots").start(this::closeIdle);
    }
  }

  /**
   * Reads a part of a snapshot into a direct buffer.
   *
   * @param index the log index of the snapshot
   * @return false when the snapshot was never registered or has been closed
   */
  synchronized boolean read(long index, long offset, ByteBuffer target) throws IOException {
    Held found = held.get(index);
    if (found == null) {
      return false;
    }
    found.readNanos = System.nanoTime();
    found.snapshot.readDirect(target, offset);
    return true;
  }

  private void closeIdle() {
    try {
      do {
        Thread.sleep(IDLE);
      } while (closeUnread());
    } catch (InterruptedException e) {
      log.debug("the member is stopping, which releases its snapshot files");
    }
  }

  /** Closes the idle snapshots. Returns whether any snapshots are still open. */
  private synchronized boolean closeUnread() {
    long now = System.nanoTime();
    held.values().removeIf(one -> now - one.readNanos >= IDLE.toNanos() && close(one));
    return !held.isEmpty();
  }

  private static boolean close(Held idle) {
    try {
      idle.snapshot.close();
    } catch (IOException e) {
      log.warn("a snapshot cannot be closed: {}", e.toString());
    }
    return true;
  }
}
