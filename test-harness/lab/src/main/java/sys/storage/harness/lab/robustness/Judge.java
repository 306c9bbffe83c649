package sys.storage.harness.lab.robustness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.Json;

/**
 * Runs the Go program that holds etcd's traffic and validation, one process at a time. Another
 * thread may call {@link #stop}.
 */
public final class Judge {

  /** The program has shorter limits of its own. This one ends a program that hangs. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final Path program;
  private Optional<Process> running = Optional.empty();
  private boolean stopped;

  public Judge(Path program) {
    this.program = program;
  }

  /** The traffic of one run. It begins when it is given the first members. */
  static final class Recording {

    private final Process process;
    private final Writer input;
    private final Path output;
    private List<String> endpoints = List.of();

    private Recording(Process process, Path output) {
      this.process = process;
      this.input = process.outputWriter(StandardCharsets.UTF_8);
      this.output = output;
    }

    /** Names all current members, each as {@code host:port}. */
    void sendTo(List<String> members) {
      if (!process.isAlive()) {
        throw new StepFailed("the traffic ended early: " + lastWords(output));
      }
      if (!members.equals(endpoints)) {
        endpoints = members;
        try {
          input.append(String.join(" ", members)).append('\n').flush();
        } catch (IOException e) {
          throw new UncheckedIOException("cannot give the traffic its members", e);
        }
      }
    }

    /** Ends the traffic, and returns the reason if it did not end in order. */
    Optional<String> end() throws IOException {
      input.close();
      return succeeds(process) ? Optional.empty() : Optional.of(lastWords(output));
    }
  }

  /** Starts the clients, which save their histories in a run's directory. */
  Recording record(Traffic traffic, Path directory) throws IOException {
    Path output = directory.resolve("traffic.log");
    return new Recording(start(output, "record", traffic.toString(), directory.toString()), output);
  }

  /** Validates the histories in a run's directory against the log in that directory. */
  Verdict validate(Path directory) throws IOException {
    Path output = directory.resolve("judge.log");
    if (!succeeds(start(output, "judge", directory.toString()))) {
      throw new StepFailed("the judge gave no verdict: " + lastWords(output));
    }
    return Json.read(Files.readAllBytes(directory.resolve("verdict.json")), Verdict.class);
  }

  private synchronized Process start(Path output, String... arguments) throws IOException {
    if (stopped) {
      throw new StepFailed("interrupted");
    }
    running.ifPresent(Process::destroyForcibly);
    Process process =
        new ProcessBuilder(
                Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    running = Optional.of(process);
    return process;
  }

  private static boolean succeeds(Process process) {
    try {
      if (!process.waitFor(LIMIT)) {
        throw new StepFailed("the judge did not end within %d min".formatted(LIMIT.toMinutes()));
      }
      return process.exitValue() == 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepFailed("interrupted");
    }
  }

  /** Returns the program's error message, or else the place of its output. */
  private static String lastWords(Path output) {
    try (Stream<String> lines = Files.lines(output, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> line.startsWith("robustness: ") || line.startsWith("panic: "))
          .map(line -> line.replaceFirst("^robustness: ", ""))
          .findFirst()
          .orElse("see " + output);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + output, e);
    }
  }

  /** Kills the process that is running, and starts no further one. */
  public synchronized void stop() {
    stopped = true;
    running.ifPresent(Process::destroyForcibly);
  }
}
