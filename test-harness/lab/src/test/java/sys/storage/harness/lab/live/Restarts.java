package sys.storage.harness.lab.live;

import io.fabric8.kubernetes.api.model.Pod;

/** Counts how often the containers of a pod were started again. */
final class Restarts {

  private Restarts() {}

  static int of(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .mapToInt(container -> container.getRestartCount())
        .sum();
  }
}
