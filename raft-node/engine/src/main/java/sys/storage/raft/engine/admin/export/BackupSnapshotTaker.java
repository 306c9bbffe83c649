package sys.storage.raft.engine.admin.export;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.LocalOperations;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;
import sys.storage.raft.engine.store.Store;

/** Takes the snapshot from which a backup is made. */
public final class BackupSnapshotTaker {

  /** How long a backup usually waits for a majority. An election takes less. */
  public static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(BackupSnapshotTaker.class);
  private static final long LOOK_AGAIN_MILLIS = 50;

  private BackupSnapshotTaker() {}

  /**
   * Saves a snapshot that includes every write acknowledged before this call. If no leader can
   * confirm that this member is up to date, the member's current state is saved anyway, because it
   * may be the only copy of the data that is left.
   *
   * @param mebibytesPerSecond the rate limit for writing the snapshot, or {@link
   *     TransferThrottle#UNLIMITED}
   * @param patience how long to wait for a majority
   * @return the open snapshot, which the caller must close
   * @throws CompletionException when the snapshot can be read neither from the volume nor from
   *     memory
   */
  public static ExportedSnapshot take(Store store, int mebibytesPerSecond, Duration patience)
      throws InterruptedException {
    boolean confirmed = isConfirmed(store, patience);
    if (!confirmed) {
      log.warn(
          "no majority confirms that this member is up to date: the backup may lack acknowledged writes");
    }
    return save(store, mebibytesPerSecond, confirmed);
  }

  /** Saves a snapshot at full speed, or returns empty if no majority confirms it in time. */
  public static Optional<ExportedSnapshot> takeConfirmed(Store store, Duration patience)
      throws InterruptedException {
    return isConfirmed(store, patience)
        ? Optional.of(save(store, TransferThrottle.UNLIMITED, true))
        : Optional.empty();
  }

  private static boolean isConfirmed(Store store, Duration patience) throws InterruptedException {
    return store.node().distrust().isEmpty() && awaitNewest(store, patience);
  }

  private static ExportedSnapshot save(Store store, int mebibytesPerSecond, boolean confirmed)
      throws InterruptedException {
    try {
      return ExportedSnapshot.of(open(store.local(), mebibytesPerSecond), confirmed);
    } catch (IOException e) {
      throw new CompletionException(e);
    }
  }

  /** Prefers a file, because a file stays readable however much is written afterwards. */
  private static OpenSnapshotFile open(LocalOperations member, int mebibytesPerSecond)
      throws IOException, InterruptedException {
    try {
      member.takeSnapshot(mebibytesPerSecond).get();
      member.repairSnapshot().get();
      return member.holdSnapshot();
    } catch (ExecutionException | IOException e) {
      log.warn(
          "the backup is read from memory, because the volume cannot supply a snapshot: {}",
          e.getMessage());
      return member.holdSnapshotInMemory();
    }
  }

  private static boolean awaitNewest(Store store, Duration patience) throws InterruptedException {
    long deadline = System.nanoTime() + patience.toNanos();
    while (System.nanoTime() - deadline < 0) {
      try {
        if (store.current(false).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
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
