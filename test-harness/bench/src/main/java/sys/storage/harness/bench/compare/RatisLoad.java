package sys.storage.harness.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/**
 * Runs the Ratis client in a separate process. The process is reused between measurements, because
 * a new JVM would be slow until it has warmed up.
 */
final class RatisLoad implements Generator, AutoCloseable {

  private final List<String> command;
  private final Path directory;
  private @Nullable Process client;
  private boolean closed;

  /**
   * Creates the generator.
   *
   * @param directory where its working files are written
   */
  RatisLoad(List<String> command, Path directory) {
    this.command = command;
    this.directory = directory;
  }

  @Override
  public Sample run(Contender contender, Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    Process running = client();
    BufferedReader output = running.inputReader(UTF_8);
    Path answers = directory.resolve("answers.tsv");
    Files.deleteIfExists(answers);
    Usage before = contender.store().usage();
    var input = running.outputWriter(UTF_8);
    input.write("%s %d %d %s%n".formatted(access.name(), clients, length.toSeconds(), answers));
    input.flush();
    if (output.readLine() == null) {
      throw new LaboratoryException(
          "the Ratis client has exited: " + Files.readString(directory.resolve("client.log")));
    }
    return Sample.of(contender, access, clients, length, H2load.answers(answers), before);
  }

  private synchronized Process client() throws IOException {
    if (closed) {
      throw new LaboratoryException("the measurement is being stopped");
    }
    if (client == null) {
      client =
          new ProcessBuilder(command)
              .redirectError(directory.resolve("client.log").toFile())
              .start();
    }
    return client;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.destroyForcibly();
    }
  }
}
