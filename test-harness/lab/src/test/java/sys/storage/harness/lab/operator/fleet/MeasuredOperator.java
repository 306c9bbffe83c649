package sys.storage.harness.lab.operator.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import sys.storage.harness.patience.FreePorts;

/** The operator's process, with the options of its image, and what Linux says about it. */
final class MeasuredOperator implements AutoCloseable {

  private final ProcessBuilder command;
  private final Path log;
  private final int port = FreePorts.next();
  private Process process;

  /**
   * Starts the operator.
   *
   * @param limitMebibytes the JVM sizes itself for this limit. Nothing enforces it
   */
  MeasuredOperator(Path root, Path kubeconfig, Path log, int limitMebibytes) throws IOException {
    this.log = log;
    command =
        new ProcessBuilder(
                root.resolve("bin/raft-operator").toString(),
                "--kubeconfig=" + kubeconfig,
                "--health-port=" + port,
                "--leader-election")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    command.environment().put("RAFT_JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("MALLOC_ARENA_MAX", "1");
    command.environment().put("JAVA_OPTS", "-XX:MaxRAM=%dm".formatted(limitMebibytes));
    process = command.start();
  }

  /** Stops the operator as Kubernetes does. */
  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  void start() throws IOException {
    process = command.start();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  String metrics() throws IOException {
    return Fleet.text(port, "/metrics");
  }

  Duration cpuTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  long threads() throws IOException {
    return status("Threads");
  }

  long peakMebibytes() throws IOException {
    return status("VmHWM") >> 10;
  }

  private long status(String field) throws IOException {
    String text = Files.readString(Path.of("/proc/%d/status".formatted(process.pid())));
    return Long.parseLong(
        Pattern.compile(field + ":\\s+(\\d+)")
            .matcher(text)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
