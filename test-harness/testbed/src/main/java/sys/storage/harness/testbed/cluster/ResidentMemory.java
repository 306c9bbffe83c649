package sys.storage.harness.testbed.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Reads the resident memory of a local process. */
public final class ResidentMemory {

  private static final Path PROC = Path.of("/proc");

  private ResidentMemory() {}

  /** Returns the size in bytes, or empty if there is no such process. Uses /proc, or else ps. */
  public static OptionalLong bytesOf(long pid) {
    try {
      return Files.isDirectory(PROC.resolve("self")) ? fromProc(pid, "VmRSS:") : fromPs(pid);
    } catch (IOException e) {
      return OptionalLong.empty(); // The process has exited in the meantime.
    }
  }

  /** Returns the bytes that no file backs, or empty without such a process or without /proc. */
  public static OptionalLong privateBytesOf(long pid) {
    try {
      return fromProc(pid, "RssAnon:");
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  private static OptionalLong fromProc(long pid, String label) throws IOException {
    // Files.lines would throw UncheckedIOException if the process exited during the read.
    return Files.readAllLines(PROC.resolve(pid + "/status")).stream()
        .filter(line -> line.startsWith(label))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
        .findFirst();
  }

  private static OptionalLong fromPs(long pid) throws IOException {
    Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid)).start();
    try (var output = ps.getInputStream()) {
      String text = new String(output.readAllBytes(), StandardCharsets.US_ASCII).strip();
      if (!ps.waitFor(5, TimeUnit.SECONDS) || text.isEmpty()) {
        return OptionalLong.empty();
      }
      return OptionalLong.of(Long.parseLong(text) * 1024);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalLong.empty();
    }
  }
}
