package sys.storage.harness.testbed.laboratory;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.kubernetes.LocalKubernetes;
import sys.storage.harness.testbed.cluster.PodProcesses;

/** The embedded control plane as a background process. */
final class ControlPlane {

  static final String NAME = "control-plane";
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration STOP_GRACE = Duration.ofSeconds(15);
  private static final String PROCESS_ID_SCHEME = "process://";

  private final LabHome home;
  private final Programs programs;
  private final Launcher launcher;

  ControlPlane(LabHome home, Programs programs, Launcher launcher) {
    this.home = home;
    this.programs = programs;
    this.launcher = launcher;
  }

  boolean running() {
    return process().isPresent() && Files.exists(home.kubeconfig());
  }

  /** Returns whether the process exists, even if it is not serving. */
  boolean alive() {
    return process().isPresent();
  }

  /**
   * Starts the control plane unless it is already serving. Waits for the kubeconfig, which the
   * control plane writes once it is serving.
   *
   * @param environment variables for the control plane; its pods inherit those that the local
   *     kubelet passes on
   */
  void start(Map<String, String> environment) {
    if (running()) {
      return;
    }
    // A process may exist but not serve: its starter was killed early, or its kubeconfig is gone.
    process().ifPresent(running -> running.stop(STOP_GRACE));
    home.removeKubeconfig(); // A stale file may name a port that has been reused.
    BackgroundProcess process =
        launcher.start(NAME, programs.controlPlane(home.controlPlaneData()), environment);
    Waiting.until("control plane", process, START_LIMIT, () -> Files.exists(home.kubeconfig()));
  }

  boolean startedHere() {
    return launcher.hasStarted(NAME);
  }

  /**
   * Stops the control plane and all its pods, including pods that a killed control plane left
   * behind.
   *
   * @return the number of processes known to have been stopped
   */
  int stop() {
    Optional<BackgroundProcess> process = process();
    process.ifPresent(running -> running.stop(STOP_GRACE));
    try {
      return (process.isPresent() ? 1 : 0) + LocalKubernetes.endLeftovers(home.controlPlaneData());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot stop the pods that are recorded in " + home.controlPlaneData(), e);
    }
  }

  /** Maps pods to local processes. The container ID of a pod contains the pid. */
  PodProcesses processes() {
    return pod ->
        containerId(pod)
            .filter(id -> id.startsWith(PROCESS_ID_SCHEME))
            .map(id -> Long.parseLong(id.substring(PROCESS_ID_SCHEME.length())))
            .flatMap(ProcessHandle::of);
  }

  private Optional<BackgroundProcess> process() {
    return BackgroundProcess.find(home.directory(), NAME);
  }

  private static Optional<String> containerId(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return pod.getStatus().getContainerStatuses().stream()
        .findFirst()
        .map(ContainerStatus::getContainerID);
  }
}
