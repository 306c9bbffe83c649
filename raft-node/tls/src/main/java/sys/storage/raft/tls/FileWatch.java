package sys.storage.raft.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/**
 * Repeats the reload of files every second, and keeps the problem of the latest attempt. A refused
 * file is tried again even if it has not changed, because its permissions or the time may have.
 * Thread-safe.
 */
public final class FileWatch implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(FileWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The size limit of a Kubernetes Secret. */
  private static final int MAX_BYTES = 1 << 20;

  /**
   * One attempt to load the files. An attempt that throws must leave the state in use unchanged.
   */
  @FunctionalInterface
  public interface Reload {
    void run() throws UnusableFileException, InterruptedException;
  }

  private final String warning;
  private final Thread thread;
  private volatile Optional<UnusableFileException> problem = Optional.empty();

  /**
   * Creates a watch, which the caller must start.
   *
   * @param warning the words that precede a problem in the log
   */
  public FileWatch(String warning, Reload reload) {
    this.warning = warning;
    // A virtual thread would occupy its carrier while the file system hangs.
    this.thread = Thread.ofPlatform().daemon().name("file-watch").unstarted(() -> repeat(reload));
  }

  /**
   * Reads a file. Without a byte-order mark, each byte is one character, so that DER can be read.
   *
   * @throws UnusableFileException also for a pipe, a device or a large file, which could block the
   *     thread or fill the heap
   */
  public static String read(Path file) throws UnusableFileException {
    String cause;
    try {
      if (Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
        try (InputStream in = Files.newInputStream(file)) {
          byte[] bytes = in.readNBytes(MAX_BYTES + 1);
          if (bytes.length <= MAX_BYTES) {
            return UserText.decode(bytes, ISO_8859_1);
          }
        }
      }
      cause = "it must be a regular file of at most 1 MiB";
    } catch (NoSuchFileException e) {
      cause = "it does not exist. Create it, or correct the path";
    } catch (AccessDeniedException e) {
      cause = "permission denied. Let the member's user read it";
    } catch (IOException e) {
      cause = e.toString();
    }
    throw new UnusableFileException(file.toString(), Reason.UNREADABLE, "cannot be read: " + cause);
  }

  /** Waits for the contents of a pipe. Returns empty for a file that {@link #read} must handle. */
  public static Optional<String> readPipe(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Files.isRegularFile(file)
          ? Optional.empty()
          : Optional.of(UserText.decode(in.readNBytes(MAX_BYTES), ISO_8859_1));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  public void start() {
    thread.start();
  }

  /** Returns why the latest attempt failed. Does not block. */
  public Optional<UnusableFileException> problem() {
    return problem;
  }

  private void repeat(Reload reload) {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        attempt(reload);
      }
    } catch (InterruptedException e) {
      // The watch is closed.
    }
  }

  private void attempt(Reload reload) throws InterruptedException {
    try {
      reload.run();
      problem.ifPresent(last -> log.info("the problem with {} is resolved", last.file()));
      problem = Optional.empty();
    } catch (UnusableFileException e) {
      if (problem.filter(last -> Objects.equals(last.getMessage(), e.getMessage())).isEmpty()) {
        log.warn("{}{}. The member keeps what it loaded last", warning, e.getMessage());
      }
      problem = Optional.of(e);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
