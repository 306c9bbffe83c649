package sys.storage.raft.client.admin;

import java.util.Locale;
import java.util.Optional;

/**
 * How far a snapshot has come on its way to a member, a standby or a backup store.
 *
 * @param secondsLeft the remaining time at the given rate; absent without a rate
 */
public record TransferProgress(
    long bytes, long totalBytes, long bytesPerSecond, Optional<Long> secondsLeft) {

  /** Assumes that the transfer continues at its average rate. */
  public static TransferProgress after(long elapsedNanos, long bytes, long totalBytes) {
    long rate = elapsedNanos <= 0 ? 0 : Math.round(bytes * 1e9 / elapsedNanos);
    Optional<Long> left =
        rate == 0 ? Optional.empty() : Optional.of(Math.ceilDiv(totalBytes - bytes, rate));
    return new TransferProgress(bytes, totalBytes, rate, left);
  }

  /** Returns a text such as {@code 7.0 MB of 20.0 MB at 250.0 kB/s, 52 s left}. */
  public String describe() {
    return "%s of %s%s"
        .formatted(
            size(bytes),
            size(totalBytes),
            secondsLeft
                .map(left -> " at %s/s, %d s left".formatted(size(bytesPerSecond), left))
                .orElse(""));
  }

  private static String size(long count) {
    return count < 1_000_000
        ? String.format(Locale.ROOT, "%.1f kB", count / 1e3)
        : String.format(Locale.ROOT, "%.1f MB", count / 1e6);
  }
}
