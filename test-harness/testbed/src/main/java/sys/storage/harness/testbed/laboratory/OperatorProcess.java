package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.patience.FreePorts;

/** The operator as a background process. */
final class OperatorProcess {

  static final String NAME = "operator";
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration STOP_GRACE = Duration.ofSeconds(5);
  private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(2);

  private final LabHome home;
  private final Programs programs;
  private final Launcher launcher;

  /** The embedded control plane's kubeconfig; empty if the user's own is used. */
  private final Optional<Path> kubeconfig;

  OperatorProcess(LabHome home, Programs programs, Launcher launcher, Optional<Path> kubeconfig) {
    this.home = home;
    this.programs = programs;
    this.launcher = launcher;
    this.kubeconfig = kubeconfig;
  }

  boolean running() {
    return process().isPresent();
  }

  /** Starts the operator and waits until it is healthy. Does nothing if it is already running. */
  void start() {
    if (running()) {
      return;
    }
    Map<String, String> environment = new HashMap<>(programs.operatorEnvironment());
    kubeconfig.ifPresent(file -> environment.put("KUBECONFIG", file.toString()));
    int port = FreePorts.next();
    // Another operator may run on the user's own cluster, so use leader election there.
    BackgroundProcess process =
        launcher.start(NAME, programs.operator(port, kubeconfig.isEmpty()), environment);
    URI health = URI.create("http://127.0.0.1:" + port + "/health");
    try (HttpClient http = HttpClient.newHttpClient()) {
      Waiting.until(NAME, process, START_LIMIT, () -> healthy(http, health));
    }
  }

  void kill() {
    process().ifPresent(BackgroundProcess::kill);
  }

  boolean startedHere() {
    return launcher.hasStarted(NAME);
  }

  /** Returns the operator's log file. */
  Path log() {
    return home.directory().resolve(NAME + ".log");
  }

  /** Stops the operator, and returns the number of processes stopped: 0 or 1. */
  int stop() {
    Optional<BackgroundProcess> process = process();
    process.ifPresent(running -> running.stop(STOP_GRACE));
    return process.isPresent() ? 1 : 0;
  }

  /** Returns the pid, for display in a user command, or empty if the operator is not running. */
  Optional<Long> pid() {
    return process().map(BackgroundProcess::pid);
  }

  private Optional<BackgroundProcess> process() {
    return BackgroundProcess.find(home.directory(), NAME);
  }

  private static boolean healthy(HttpClient http, URI health) {
    try {
      var request = HttpRequest.newBuilder(health).timeout(HEALTH_TIMEOUT).build();
      return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false; // The operator is not listening yet.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
