package sys.storage.raftcluster.operator.backup;

import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;

/** What has come of a wanted pod so far. */
sealed interface PodOutcome {

  /**
   * The pod has succeeded. It stays until its result is recorded.
   *
   * @param message the container's termination message
   */
  record Done(String message, Instant at) implements PodOutcome {}

  /**
   * The pod is starting, running or being replaced.
   *
   * @param trouble why it has not succeeded so far
   */
  record Working(Optional<String> trouble, Optional<Instant> runningSince) implements PodOutcome {}

  /**
   * The pod cannot be created.
   *
   * @param reason the reason for a condition
   */
  record Blocked(BackupReason reason, String why) implements PodOutcome {}

  /**
   * The pod has passed one of its {@link PodLimits}. It stays until that is recorded.
   *
   * @param trouble what the container or Kubernetes last reported
   */
  record GivenUp(String limit, Optional<String> trouble) implements PodOutcome {
    String why() {
      return trouble.map(it -> limit + ": " + it).orElse(limit);
    }
  }
}
