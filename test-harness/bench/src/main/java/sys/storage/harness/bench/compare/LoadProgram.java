package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** A program that loads a store, and whose output goes to a log file. */
final class LoadProgram {

  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final int QUOTED_CHARACTERS = 1_000;

  private final Path program;
  private final Path log;
  private volatile Optional<Process> running = Optional.empty();

  LoadProgram(Path program, Path log) {
    this.program = program;
    this.log = log;
  }

  static boolean canBuild(Path module) {
    return go().isPresent() && Files.isDirectory(module);
  }

  private static Optional<Path> go() {
    return StoreStarter.program("GO_BIN", "go");
  }

  /** Builds a package of a Go module into a file. */
  static Path build(Path module, String goPackage, Path file)
      throws IOException, InterruptedException {
    Path built = file.toAbsolutePath();
    Files.createDirectories(built.getParent());
    new LoadProgram(go().orElseThrow(), Path.of(built + ".log"))
        .run(
            List.of("-C", module.toString(), "build", "-o", built.toString(), goPackage),
            _ -> true);
    return built;
  }

  /** Returns the flag that names all members. */
  static String endpoints(EtcdMembers members) {
    return members.addresses().stream()
        .map(URI::toString)
        .collect(Collectors.joining(",", "--endpoints=", ""));
  }

  /**
   * Returns the program's output.
   *
   * @throws LaboratoryException if the program fails, or its output shows a failure
   */
  String run(List<String> arguments, Predicate<String> isFaultless)
      throws IOException, InterruptedException {
    List<String> command =
        Stream.concat(Stream.of(program.toString()), arguments.stream()).toList();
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
    if (!succeeded || !isFaultless.test(output)) {
      throw new LaboratoryException(
          "%s failed, or took longer than %d minutes:%n%s"
              .formatted(
                  String.join(" ", command),
                  LIMIT.toMinutes(),
                  output.substring(Math.max(0, output.length() - QUOTED_CHARACTERS))));
    }
    return output;
  }

  /** Ends the program, which would retry for ever once the members are gone. Thread-safe. */
  void stop() {
    running.ifPresent(Process::destroyForcibly);
  }
}
