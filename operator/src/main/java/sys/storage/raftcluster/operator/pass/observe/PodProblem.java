package sys.storage.raftcluster.operator.pass.observe;

import sys.storage.raftcluster.operator.pass.reason.HealthReason;

/**
 * A problem that prevents a pod from running.
 *
 * @param text a sentence that names the pod and says what to do. The text must not change merely
 *     with time, because each change causes a status write.
 */
public record PodProblem(Kind kind, String text) {

  /** The kinds of problems, with the reasons that appear in conditions and events. */
  public enum Kind {
    IMAGE_PULL_FAILED(HealthReason.IMAGE_PULL_FAILED),
    UNSCHEDULABLE(HealthReason.UNSCHEDULABLE),
    NODE_FAILS(HealthReason.NODE_FAILS),
    OUT_OF_MEMORY(HealthReason.OOM_KILLED),
    STUCK(HealthReason.POD_STUCK),
    NOT_STARTED(HealthReason.POD_NOT_STARTED),
    EVICTED(HealthReason.EVICTED),
    CONTAINER_CONFIG(HealthReason.CONTAINER_CONFIG_ERROR),
    MADE_ELSEWHERE(HealthReason.POD_MADE_ELSEWHERE);

    private final HealthReason reason;

    Kind(HealthReason reason) {
      this.reason = reason;
    }

    public HealthReason reason() {
      return reason;
    }
  }
}
