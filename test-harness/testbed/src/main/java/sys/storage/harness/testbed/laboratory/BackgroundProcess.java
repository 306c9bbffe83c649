package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.harness.kubernetes.machine.ProcessEnd;
import sys.storage.harness.kubernetes.machine.ProcessIdentity;
import sys.storage.harness.kubernetes.machine.ProcessOutput;
import sys.storage.harness.kubernetes.machine.RecordedStart;
import sys.storage.harness.kubernetes.machine.WholeFile;

/**
 * A process that may outlive the program that started it. Its output goes to {@code NAME.log}. Its
 * pid and start time are stored in {@code NAME.pid}, so that a later program can find the process.
 * The start time guards against a reused pid.
 */
public final class BackgroundProcess {

  private final String name;
  private final Path directory;
  private final ProcessHandle handle;

  private BackgroundProcess(String name, Path directory, ProcessHandle handle) {
    this.name = name;
    this.directory = directory;
    this.handle = handle;
  }

  /**
   * Starts {@code command} so that a Ctrl-C meant for the laboratory does not reach it.
   *
   * @param environment variables to add to the environment of this process
   */
  static BackgroundProcess start(
      Path directory, String name, List<String> command, Map<String, String> environment) {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(
        ProcessBuilder.Redirect.appendTo(directory.resolve(name + ".log").toFile()));
    builder.environment().putAll(environment);
    try {
      Path record = directory.resolve(name + ".pid");
      Process started =
          RecordedStart.start(
              builder,
              process ->
                  WholeFile.write(record, ProcessIdentity.of(process.toHandle()).text() + "\n"));
      return new BackgroundProcess(name, directory, started.toHandle());
    } catch (IOException e) {
      throw new LaboratoryException(
          "cannot start the %s in %s: %s; free some space there, or choose another directory with --home"
              .formatted(name, directory, e.getMessage()),
          e);
    }
  }

  /**
   * Finds the live process that the pid file in {@code directory} names. Falls back to the process
   * that writes to the log, if the operating system reveals it. The fallback covers a missing or
   * damaged pid file.
   */
  public static Optional<BackgroundProcess> find(Path directory, String name) {
    return recorded(directory.resolve(name + ".pid"))
        .or(() -> writer(directory.resolve(name + ".log")))
        .map(handle -> new BackgroundProcess(name, directory, handle));
  }

  private static Optional<ProcessHandle> recorded(Path file) {
    try {
      return ProcessIdentity.parse(Files.readString(file)).flatMap(ProcessIdentity::find);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<ProcessHandle> writer(Path log) {
    try {
      Path file = log.toRealPath();
      return ProcessOutput.all().stream()
          .filter(output -> !output.deleted() && output.file().equals(file))
          .map(ProcessOutput::process)
          .filter(process -> !ProcessEnd.hasCome(process))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty(); // Nothing was ever started here.
    }
  }

  public ProcessHandle handle() {
    return handle;
  }

  public long pid() {
    return handle.pid();
  }

  public boolean alive() {
    return !ProcessEnd.hasCome(handle);
  }

  public Path log() {
    return directory.resolve(name + ".log");
  }

  /** Sends SIGKILL, and waits up to five seconds for the process to exit. */
  public void kill() {
    handle.destroyForcibly();
    await(Duration.ofSeconds(5));
  }

  /** Sends SIGTERM, and then SIGKILL if the process is still alive after {@code grace}. */
  void stop(Duration grace) {
    terminate();
    if (!await(grace)) {
      kill();
    }
  }

  /** Sends SIGTERM, and does not wait. */
  void terminate() {
    handle.destroy();
  }

  /** Returns the last lines of the log, for an error message. */
  String logTail(int lines) {
    try {
      List<String> all = Files.readAllLines(log());
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }

  private boolean await(Duration limit) {
    try {
      return ProcessEnd.await(handle, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
