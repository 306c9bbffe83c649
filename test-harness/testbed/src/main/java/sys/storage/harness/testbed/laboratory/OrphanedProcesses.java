package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import sys.storage.harness.kubernetes.machine.ProcessEnd;
import sys.storage.harness.kubernetes.machine.ProcessOutput;

/**
 * Finds processes of a laboratory that have no usable pid file, because the file is damaged or the
 * whole directory was removed. On a system with {@code /proc}, the processes are identified by the
 * log files that they write to.
 */
final class OrphanedProcesses {

  private static final Duration GRACE = Duration.ofSeconds(10);

  /** Several rounds are needed, because a stopping control plane may just have started a pod. */
  private static final int ROUNDS = 3;

  private OrphanedProcesses() {}

  /**
   * Stops the processes with SIGTERM, followed by SIGKILL after a grace period.
   *
   * @return the number of processes stopped
   */
  static int end(LabHome home) {
    int ended = 0;
    for (int round = 0; round < ROUNDS; round++) {
      List<ProcessHandle> strays = of(home);
      if (strays.isEmpty()) {
        break;
      }
      strays.forEach(ProcessHandle::destroy);
      strays.forEach(OrphanedProcesses::awaitEnd);
      ended += strays.size();
    }
    return ended;
  }

  private static void awaitEnd(ProcessHandle process) {
    try {
      if (!ProcessEnd.await(process, GRACE)) {
        process.destroyForcibly();
        ProcessEnd.await(process, GRACE);
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** Matches only the laboratory's own logs, because a user's process may write next to them. */
  private static List<ProcessHandle> of(LabHome home) {
    Path directory = real(home.directory());
    Path pods = directory.resolve(home.directory().relativize(home.controlPlaneData()));
    return ProcessOutput.all().stream()
        .filter(output ->
            output.file().startsWith(pods)
                || (directory.equals(output.file().getParent())
                    && (output.file().endsWith(ControlPlane.NAME + ".log")
                        || output.file().endsWith(OperatorProcess.NAME + ".log"))))
        .map(ProcessOutput::process)
        .filter(process -> !ProcessEnd.hasCome(process))
        .toList();
  }

  /** Resolves symbolic links, as {@code /proc} does. The directory itself need not exist. */
  private static Path real(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException e) {
      Path parent = directory.getParent();
      return parent == null ? directory : real(parent).resolve(directory.getFileName());
    }
  }
}
