package sys.storage.raftcluster.operator.observe;

/**
 * A problem that prevents a pod from running.
 *
 * @param text a sentence that names the pod and says what to do. The text must not change merely
 *     with time, because each change causes a status write.
 */
public record PodProblem(Kind kind, String text) {

  /** The kinds of problems, with the reasons that appear in conditions and events. */
  public enum Kind {
    IMAGE_PULL_FAILED("ImagePullFailed"),
    UNSCHEDULABLE("Unschedulable"),
    NODE_FAILS("NodeFails"),
    OUT_OF_MEMORY("OOMKilled"),
    STUCK("PodStuck"),
    NOT_STARTED("PodNotStarted"),
    EVICTED("Evicted"),
    CONTAINER_CONFIG("ContainerConfigError"),
    MADE_ELSEWHERE("PodMadeElsewhere");

    private final String reason;

    Kind(String reason) {
      this.reason = reason;
    }

    public String reason() {
      return reason;
    }
  }
}
