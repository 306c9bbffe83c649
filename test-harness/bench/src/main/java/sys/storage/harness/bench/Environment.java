package sys.storage.harness.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;

/**
 * The machine and the software that the results were measured with.
 *
 * @param began the start time, in UTC
 * @param revision the Git revision of the source; {@code unknown} when run from the archive
 */
record Environment(
    String began,
    String revision,
    String processor,
    int processors,
    long memoryMebibytes,
    String system,
    String java) {

  private static final String UNKNOWN = "unknown";

  static Environment of(Path projectRoot) {
    var machine =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    return new Environment(
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        describe(projectRoot),
        model(),
        machine.getAvailableProcessors(),
        machine.getTotalMemorySize() >> 20,
        machine.getName() + " " + machine.getVersion() + " " + machine.getArch(),
        Runtime.version().toString());
  }

  /** Returns a one-line description for the footer of a chart. */
  String text() {
    return "%s, revision %s, %d x %s, Java %s"
        .formatted(began, revision, processors, processor, java);
  }

  private static String model() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse(UNKNOWN);
    } catch (IOException e) {
      return UNKNOWN; // Not Linux.
    }
  }

  private static String describe(Path projectRoot) {
    try {
      Process git =
          new ProcessBuilder("git", "-C", projectRoot.toString(), "describe", "--always", "--dirty")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String answer = new String(git.getInputStream().readAllBytes(), UTF_8).strip();
      return git.waitFor() == 0 ? answer : UNKNOWN;
    } catch (IOException e) {
      return UNKNOWN; // Git is not installed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return UNKNOWN;
    }
  }
}
