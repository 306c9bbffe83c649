package sys.storage.harness.spec;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tlc2.TLC;

/** One run of the model checker TLC. Its input and output stay in a directory under target/spec. */
final class Tlc {

  static final Path ROOT = Path.of(System.getProperty("project.root", "."));
  static final Path SOURCES = ROOT.resolve("test-harness/spec");

  private final Path directory;

  Tlc(String name) throws IOException {
    directory = ROOT.resolve("target/spec").resolve(name.replaceAll("\\W+", "-"));
    Files.createDirectories(directory);
    for (String module : List.of("RaftCluster.tla", "Model.tla", "Trace.tla")) {
      Files.copy(
          SOURCES.resolve(module), directory.resolve(module), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  /**
   * Checks a module with the configuration of the same name.
   *
   * @param brief whether the run ends before the optimising compiler would pay off
   * @throws IOException if TLC ends without a verdict
   */
  Output run(String module, boolean brief, List<String> options)
      throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx2g",
            "-Xmn256m",
            "-Xss64m",
            "-XX:+UseParallelGC",
            "-XX:TieredStopAtLevel=" + (brief ? 1 : 4)));
    // TLC unpacks its standard modules into the temporary directory, where parallel runs would
    // clash.
    command.addAll(
        List.of("-Djava.io.tmpdir=.", "-Duser.language=en", "-cp", jar().toString(), "tlc2.TLC"));
    command.addAll(List.of("-deadlock", "-cleanup", "-checkpoint", "0", "-fp", "1"));
    command.addAll(options);
    command.add(module);
    Path log = directory.resolve("tlc.log");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      while (!process.waitFor(Duration.ofMinutes(1))) {
        System.out.println("  TLC is still running; its progress is in " + log);
      }
    } finally {
      process.destroyForcibly();
    }
    var output = new Output(Files.readString(log), log);
    if (output.violated().isEmpty()
        && (process.exitValue() != 0 || output.text().contains("Error:"))) {
      throw new IOException("TLC ended without a verdict: see " + log);
    }
    return output;
  }

  private static Path jar() throws IOException {
    String chosen = System.getenv().getOrDefault("TLA_TOOLS", "");
    if (!chosen.isEmpty() && !Files.isRegularFile(Path.of(chosen))) {
      throw new IOException(
          "TLA_TOOLS=%s is not a file: give the path of tla2tools.jar".formatted(chosen));
    }
    try {
      return chosen.isEmpty()
          ? Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI())
          : Path.of(chosen).toAbsolutePath();
    } catch (URISyntaxException e) {
      throw new IOException("cannot locate TLC: set TLA_TOOLS to the path of tla2tools.jar", e);
    }
  }

  /** Writes a TLA+ set. */
  static String set(Collection<?> elements) {
    return elements.stream()
        .map(Object::toString)
        .sorted()
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** What TLC has printed. */
  record Output(String text, Path log) {

    Optional<String> violated() {
      return all("Invariant (\\w+) is violated").stream().findFirst();
    }

    /** The number of distinct states, or of all visited states in a random simulation. */
    long states() {
      return Long.parseLong(
          all("([\\d,]+) (?:distinct states found|states checked)").getLast().replace(",", ""));
    }

    /** The steps that lead to the violation. Each is an action's name, followed by its numbers. */
    List<List<String>> counterexample() {
      return all("step = <<(.*)>>").stream()
          .skip(1)
          .map(step -> List.of(step.substring(1).split("\\W+")))
          .toList();
    }

    private List<String> all(String pattern) {
      return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
    }
  }
}
