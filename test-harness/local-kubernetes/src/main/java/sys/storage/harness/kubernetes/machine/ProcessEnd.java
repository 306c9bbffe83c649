package sys.storage.harness.kubernetes.machine;

import java.nio.file.Path;
import java.time.Duration;
import sys.storage.harness.patience.Patience;

/**
 * The end of a process that need not be a child of this one. A process that has ended and was not
 * waited for by its parent has ended all the same, although {@link ProcessHandle} takes it for
 * alive: in a container whose first process adopts orphans and never waits, it stays so for ever.
 */
public final class ProcessEnd {
  private static final long INTERVAL_MILLIS = 20;

  private ProcessEnd() {}

  public static boolean hasCome(ProcessHandle process) {
    return !process.isAlive() || isOver(process.pid());
  }

  /**
   * @param limit what is enough on a machine that does nothing else
   * @return whether it has come within the limit
   */
  public static boolean await(ProcessHandle process, Duration limit) throws InterruptedException {
    Patience patience = Patience.of(limit);
    while (!hasCome(process)) {
      if (patience.isExhausted()) {
        return false;
      }
      Thread.sleep(INTERVAL_MILLIS);
    }
    return true;
  }

  /** A process is a zombie once its first thread has ended. Its last thread frees the ports. */
  private static boolean hasOtherThreads(long pid) {
    String[] threads = Path.of("/proc", Long.toString(pid), "task").toFile().list();
    return threads != null && threads.length > 1;
  }

  /** A process without an entry has just been waited for, if the machine has a {@code /proc}. */
  private static boolean isOver(long pid) {
    return ProcessStat.of(pid)
        .map(stat -> stat.state() == 'Z' && !hasOtherThreads(pid))
        .orElseGet(() -> ProcessStat.of(ProcessHandle.current().pid()).isPresent());
  }
}
