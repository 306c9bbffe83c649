package sys.storage.raftcluster.operator.model;

import sys.storage.raftcluster.api.RaftClusterStatus;

/** What a tool that waits makes of a status, by the rules of kstatus for a custom resource. */
public enum ToolVerdict {
  IN_PROGRESS,
  FAILED,
  CURRENT;

  public static ToolVerdict of(long generation, RaftClusterStatus status) {
    if (status.observedGeneration() != generation || has(status, "Reconciling", "True")) {
      return IN_PROGRESS;
    }
    if (has(status, "Stalled", "True")) {
      return FAILED;
    }
    // The health rules and kubectl wait accept a hibernated cluster too.
    return has(status, "Ready", "False") && !has(status, "UpToDate", "True")
        ? IN_PROGRESS
        : CURRENT;
  }

  private static boolean has(RaftClusterStatus status, String type, String value) {
    return status.conditions().stream()
        .anyMatch(it -> it.getType().equals(type) && it.getStatus().equals(value));
  }
}
