package sys.storage.harness.patience;

import java.time.Duration;
import java.util.Optional;

/**
 * Judges the times that a test measures, unless other processes have kept the machine busy during
 * that test.
 */
public final class SpeedLimits implements AutoCloseable {
  private final ProcessorUse processor = ProcessorUse.watch();

  /**
   * Fails if something took too long on an idle machine. On a busy one, it only prints the time.
   */
  public void require(String what, Duration taken, Duration limit) {
    judge(what, taken, limit, processor.soFar());
  }

  static void judge(String what, Duration taken, Duration limit, Optional<ProcessorUse.Seen> seen) {
    if (taken.compareTo(limit) <= 0) {
      return;
    }
    String finding =
        "%s took %d ms, and the limit is %d ms".formatted(what, taken.toMillis(), limit.toMillis());
    if (seen.filter(ProcessorUse.Seen::wasBusy).isEmpty()) {
      throw new AssertionError(finding);
    }
    System.out.println("speed: not judged on this busy machine: " + finding);
  }

  @Override
  public void close() {
    processor.close();
  }
}
