package sys.storage.raft.node.export;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.snapshot.TransferThrottle;
import sys.storage.raft.node.store.Store;

/** Takes the snapshot from which a backup is made. */
public final class BackupSnapshotTaker {

  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long LOOK_AGAIN_MILLIS = 50;

  private BackupSnapshotTaker() {}

  /**
   * Saves a snapshot that includes every write acknowledged before this call. If no leader can
   * confirm that this member is up to date, the member's current state is saved anyway, because it
   * may be the only copy of the data that is left.
   *
   * @param mebibytesPerSecond the rate limit for writing the snapshot, or {@link
   *     TransferThrottle#UNLIMITED}
   * @return the open snapshot, which the caller must close
   * @throws CompletionException when the snapshot could not be written or read
   */
  public static ExportedSnapshot take(Store store, int mebibytesPerSecond)
      throws InterruptedException {
    boolean confirmed = awaitNewest(store);
    store.local().takeSnapshot(mebibytesPerSecond).join();
    try {
      return ExportedSnapshot.of(store.local().holdSnapshot(), confirmed);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  private static boolean awaitNewest(Store store) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (System.nanoTime() - deadline < 0) {
      try {
        if (store.current(false).get(PATIENCE_NANOS, TimeUnit.NANOSECONDS)
            instanceof ReadResult.Ready) {
          return true;
        }
      } catch (ExecutionException | TimeoutException _) {
        // A leader may be elected soon.
      }
      Thread.sleep(LOOK_AGAIN_MILLIS);
    }
    return false;
  }
}
