package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** Runs etcd's own load generator with 64 clients on 8 connections, spread over all members. */
final class EtcdBenchmark {

  private static final String VARIABLE = "ETCD_BENCHMARK_BIN";
  private static final String MODULE = "test-harness/clients/benchmark";
  private static final String PACKAGE = "go.etcd.io/etcd/v3/tools/benchmark";

  /** The program prints this heading if requests have failed, and still exits with 0. */
  private static final String ERRORS = "Error distribution";

  private final LoadProgram program;

  EtcdBenchmark(Path program, Path log) {
    this.program = new LoadProgram(program, log);
  }

  static boolean isAvailable(Path projectRoot) {
    return installed().isPresent() || LoadProgram.canBuild(projectRoot.resolve(MODULE));
  }

  private static Optional<Path> installed() {
    return StoreStarter.program(VARIABLE, "etcd-benchmark");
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
    Path log = Files.createDirectories(directory).resolve("benchmark.log");
    return new EtcdBenchmark(
        installed().isPresent()
            ? installed().get()
            : LoadProgram.build(
                projectRoot.resolve(MODULE), PACKAGE, directory.resolve("benchmark")),
        log);
  }

  /**
   * Returns the members' CPU time per operation, in microseconds.
   *
   * @throws LaboratoryException if any request fails
   */
  double measure(Workload workload, EtcdMembers members) throws IOException, InterruptedException {
    var arguments =
        new ArrayList<>(List.of(LoadProgram.endpoints(members), "--conns=8", "--clients=64"));
    arguments.addAll(workload.arguments());
    long before = members.processorNanos();
    var _ = program.run(arguments, output -> !output.contains(ERRORS));
    return (members.processorNanos() - before) / 1e3 / workload.operations();
  }

  void stop() {
    program.stop();
  }
}
