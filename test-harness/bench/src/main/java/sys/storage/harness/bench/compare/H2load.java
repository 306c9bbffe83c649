package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/**
 * Generates load with {@code h2load}. That tool needs very little CPU time compared with the
 * members, so the results measure the store and not the client.
 */
final class H2load implements Generator {

  private final Path program;
  private final Path directory;
  private final Store store;
  private final HttpRequests requests;

  /**
   * Creates the generator.
   *
   * @param directory where its working files are written
   */
  H2load(Path program, Path directory, Store store, HttpRequests requests) {
    this.requests = requests;
    this.program = program;
    this.directory = directory;
    this.store = store;
  }

  /** Each client has a connection of its own and one operation in flight. */
  @Override
  public Sample run(Contender contender, Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    Path body = directory.resolve("body");
    Path log = directory.resolve("answers.tsv");
    Files.write(body, requests.body(access));
    Files.deleteIfExists(log); // h2load would append to it.
    var command = new ArrayList<String>(List.of(program.toString()));
    command.addAll(
        List.of("-D", length.toSeconds() + "s", "-c", "" + clients, "--log-file=" + log));
    command.addAll(requests.request(access, body));
    Usage before = store.usage();
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("h2load.log").toFile())
            .start();
    try {
      if (process.waitFor() != 0) {
        throw new LaboratoryException(
            "h2load failed: " + Files.readString(directory.resolve("h2load.log")));
      }
    } finally {
      process.destroyForcibly();
    }
    return Sample.of(contender, access, clients, length, answers(log), before);
  }

  /**
   * Reads the latencies of all responses with status 200. Each line of the log holds the start
   * time, the status and the latency in microseconds.
   */
  static Histogram answers(Path log) throws IOException {
    var micros = new Histogram(3);
    try (Stream<String> lines = Files.lines(log)) {
      lines
          .map(line -> line.split("\t"))
          .filter(fields -> fields.length >= 3 && fields[1].equals("200"))
          .forEach(fields -> micros.recordValue(Long.parseLong(fields[2])));
    }
    return micros;
  }
}
