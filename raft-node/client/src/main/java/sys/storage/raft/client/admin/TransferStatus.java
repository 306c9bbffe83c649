package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import sys.storage.raft.client.Member;

/**
 * A snapshot that the leader is sending to a member.
 *
 * @param bytes how much of the snapshot the member has confirmed
 * @param bytesPerSecond the recent rate; 0 at the start, and when the transfer has stalled
 * @param secondsLeft the remaining time at that rate; absent without a rate
 * @param attempt 1, unless the member had to start over with another snapshot
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TransferStatus(
    Member member,
    long bytes,
    long totalBytes,
    long bytesPerSecond,
    Optional<Long> secondsLeft,
    int attempt) {

  /**
   * Describes the progress, such as {@code 35%: 7.0 MB of 20.0 MB at 250.0 kB/s, 52 s left}. The
   * part before the colon changes only once per percent, or when the transfer stalls.
   */
  public String describe() {
    return "%d%%%s%s: %s"
        .formatted(
            100 * bytes / Math.max(1, totalBytes),
            attempt > 1 ? " of attempt " + attempt : "",
            secondsLeft.isEmpty() ? ", waiting" : "",
            new TransferProgress(bytes, totalBytes, bytesPerSecond, secondsLeft).describe());
  }
}
