package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** Finds the process of a pod, if pods run as processes on this machine. */
@FunctionalInterface
public interface PodProcesses {

  Optional<ProcessHandle> of(Pod pod);

  /** Finds no process. Meant for a cluster whose containers are not visible from this machine. */
  static PodProcesses none() {
    return pod -> Optional.empty();
  }
}
