package sys.storage.raft.backup;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.TransferProgress;

/** Logs the progress of a long transfer. A short one logs nothing. Not thread-safe. */
final class ProgressLog {

  private static final Logger log = LoggerFactory.getLogger(ProgressLog.class);
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String activity;
  private final long totalBytes;
  private final long begunNanos = System.nanoTime();
  private long loggedNanos = begunNanos;

  ProgressLog(String activity, long totalBytes) {
    this.activity = activity;
    this.totalBytes = totalBytes;
  }

  void reached(long bytes) {
    long now = System.nanoTime();
    if (now - loggedNanos >= INTERVAL_NANOS) {
      loggedNanos = now;
      var progress = TransferProgress.after(now - begunNanos, bytes, totalBytes);
      log.info("{}: {}", activity, progress.describe());
    }
  }
}
