package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** Runs etcd's own load generator with 64 clients on 8 connections, spread over all members. */
final class EtcdBenchmark {

  private static final String VARIABLE = "ETCD_BENCHMARK_BIN";
  private static final String MODULE = "test-harness/clients/benchmark";
  private static final String PACKAGE = "go.etcd.io/etcd/v3/tools/benchmark";
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** The program prints this heading if requests have failed, and still exits with 0. */
  private static final String ERRORS = "Error distribution";

  private static final int QUOTED_CHARACTERS = 1_000;

  private final Path program;
  private final Path log;
  private volatile Optional<Process> running = Optional.empty();

  EtcdBenchmark(Path program, Path log) {
    this.program = program;
    this.log = log;
  }

  static boolean isAvailable(Path projectRoot) {
    return installed().isPresent()
        || (go().isPresent() && Files.isDirectory(projectRoot.resolve(MODULE)));
  }

  private static Optional<Path> installed() {
    return StoreStarter.program(VARIABLE, "etcd-benchmark");
  }

  private static Optional<Path> go() {
    return StoreStarter.program("GO_BIN", "go");
  }

  /**
   * Finds the program, or builds the pinned release in a directory.
   *
   * @throws LaboratoryException if neither is possible
   */
  static EtcdBenchmark prepare(Path projectRoot, Path directory)
      throws IOException, InterruptedException {
    if (!isAvailable(projectRoot)) {
      throw new LaboratoryException(
          "etcd's benchmark program is missing: set %s to a build of %s, or install Go and run this command in a clone"
              .formatted(VARIABLE, PACKAGE));
    }
    Path built = Files.createDirectories(directory).toAbsolutePath().resolve("benchmark");
    var benchmark =
        new EtcdBenchmark(installed().orElse(built), directory.resolve("benchmark.log"));
    if (installed().isEmpty()) {
      benchmark.execute(
          List.of(
              go().orElseThrow().toString(),
              "-C",
              projectRoot.resolve(MODULE).toString(),
              "build",
              "-o",
              built.toString(),
              PACKAGE));
    }
    return benchmark;
  }

  /**
   * Returns the members' CPU time per operation, in microseconds.
   *
   * @param login the flags for TLS and the user, if the members need them
   * @throws LaboratoryException if any request fails
   */
  double measure(Workload workload, EtcdMembers members, List<String> login)
      throws IOException, InterruptedException {
    String endpoints =
        members.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
    var command =
        new ArrayList<>(
            List.of(program.toString(), "--endpoints=" + endpoints, "--conns=8", "--clients=64"));
    command.addAll(login);
    command.addAll(workload.arguments());
    long before = members.processorNanos();
    execute(command);
    return (members.processorNanos() - before) / 1e3 / workload.operations();
  }

  /** Ends the program, which would retry for ever once the members are gone. Thread-safe. */
  void stop() {
    running.ifPresent(Process::destroyForcibly);
  }

  private void execute(List<String> command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    running = Optional.of(process);
    boolean succeeded;
    try {
      succeeded = process.waitFor(LIMIT) && process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
    String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    if (!succeeded || output.contains(ERRORS)) {
      throw new LaboratoryException(
          "%s failed, or took longer than %d minutes:%n%s"
              .formatted(
                  String.join(" ", command),
                  LIMIT.toMinutes(),
                  output.substring(Math.max(0, output.length() - QUOTED_CHARACTERS))));
    }
  }
}
