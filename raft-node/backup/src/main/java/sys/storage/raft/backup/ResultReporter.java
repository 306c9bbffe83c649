package sys.storage.raft.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.raft.client.Json;
import sys.storage.raft.disk.DiskTrouble;

/** Reports the result of a command: as text for the user, and in a file for the calling program. */
final class ResultReporter {

  /** Kubernetes keeps at most this many bytes of a container's termination message. */
  private static final int MAX_BYTES = 4096;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Also writes the result to this file: JSON on success, or a one-line error message.")
  private Optional<Path> file = Optional.empty();

  void done(PrintWriter out, Object result, String text) throws IOException {
    out.println(text);
    write(Json.MAPPER.writeValueAsBytes(result));
  }

  void failed(PrintWriter err, IOException failure) {
    String text =
        failure instanceof FileSystemException || failure.getMessage() == null
            ? DiskTrouble.of(failure)
            : failure.getMessage();
    err.println(text);
    try {
      write(text.getBytes(UTF_8));
    } catch (IOException e) {
      err.println("cannot write the error to the report file: " + DiskTrouble.of(e));
    }
  }

  private void write(byte[] bytes) throws IOException {
    if (file.isPresent()) {
      Files.write(file.get(), Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BYTES)));
    }
  }
}
