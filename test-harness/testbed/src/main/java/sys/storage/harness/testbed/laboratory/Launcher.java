package sys.storage.harness.testbed.laboratory;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Starts background processes until it is closed. A Ctrl-C handler may close the launcher at any
 * time, from another thread. Every process started before that has been recorded, and none is
 * started afterwards.
 */
public final class Launcher {

  private final LabHome home;
  private final Set<String> started = new HashSet<>();
  private boolean closed;

  public Launcher(LabHome home) {
    this.home = home;
  }

  /**
   * Starts a process.
   *
   * @throws LaboratoryException if the launcher is closed, or the process cannot be started
   */
  public synchronized BackgroundProcess start(
      String name, List<String> command, Map<String, String> environment) {
    if (closed) {
      throw new LaboratoryException(
          "the laboratory is shutting down: not starting the %s".formatted(name));
    }
    started.add(name);
    return BackgroundProcess.start(home.directory(), name, command, environment);
  }

  /** Returns whether this program, rather than an earlier one, started the named process. */
  synchronized boolean hasStarted(String name) {
    return started.contains(name);
  }

  /** Prevents any further process from being started. */
  public synchronized void close() {
    closed = true;
  }
}
