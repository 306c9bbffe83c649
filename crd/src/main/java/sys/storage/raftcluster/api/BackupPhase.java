package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How far a backup is. The manual's list of phases is generated from these comments. */
public enum BackupPhase {
  /** The backup waits for something, which its condition names. */
  @JsonProperty("Pending")
  PENDING,
  /** A pod is taking the backup, or is trying to. */
  @JsonProperty("Running")
  RUNNING,
  /** The whole backup is at its destination. */
  @JsonProperty("Succeeded")
  SUCCEEDED,
  /** The operator has given up, and the condition says why. */
  @JsonProperty("Failed")
  FAILED
}
