package sys.storage.raft.server.process.telemetry;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.SafetyMode;

/**
 * Logs a warning that the member runs in an unsafe mode. The warning appears at startup and then
 * every two minutes, so that any excerpt of the log is likely to include it.
 */
public final class UnsafeModeWarningLogger implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(UnsafeModeWarningLogger.class);
  private static final Duration INTERVAL = Duration.ofMinutes(2);

  private final CountDownLatch closed = new CountDownLatch(1);

  private UnsafeModeWarningLogger() {}

  /** Repeats the warning until the returned object is closed. Logs nothing in safe mode. */
  public static UnsafeModeWarningLogger start(SafetyMode mode) {
    var warning = new UnsafeModeWarningLogger();
    if (mode != SafetyMode.SAFE) {
      Thread.ofVirtual().name("unsafe-warning").start(() -> warning.repeat(mode));
    }
    return warning;
  }

  private void repeat(SafetyMode mode) {
    try {
      do {
        log.warn(
            "UNSAFE: this member runs with safetyMode {}: {}. Acknowledged writes can be lost; never store important data in it",
            mode.text(),
            dropped(mode));
      } while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String dropped(SafetyMode mode) {
    return switch (mode) {
      case SAFE -> "all safety rules apply";
      case UNSAFE_EARLY_VOTE ->
          "the voter list is kept outside the log, and members with an empty log vote";
      case UNSAFE_NO_JOINT -> "voters change in one step, without a joint configuration";
      case UNSAFE_IDENTITY_REUSE ->
          "a member that lost its disk keeps its identity with an empty disk";
    };
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
