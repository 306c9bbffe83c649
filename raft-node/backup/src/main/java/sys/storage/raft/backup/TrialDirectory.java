package sys.storage.raft.backup;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary directory of one trial restore. A lock tells the directory of a running trial from
 * one that a killed process has left behind.
 */
final class TrialDirectory implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(TrialDirectory.class);
  private static final String PREFIX = "trial-member-";
  private static final String LOCK = "lock";
  private static final String DATA = "data";

  private final Path root;
  private final FileChannel lock;

  private TrialDirectory(Path root, FileChannel lock) {
    this.root = root;
    this.lock = lock;
  }

  /** Deletes the abandoned directories in a working directory, and creates a new one there. */
  static TrialDirectory createIn(Path parent) throws IOException {
    try (DirectoryStream<Path> others =
        Files.newDirectoryStream(Files.createDirectories(parent), PREFIX + "*")) {
      for (Path other : others) {
        if (isAbandoned(other)) {
          delete(other);
        }
      }
    }
    Path root = Files.createTempDirectory(parent, PREFIX);
    var directory =
        new TrialDirectory(
            root,
            FileChannel.open(
                root.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    try {
      var _ = directory.lock.lock();
      return directory;
    } catch (IOException e) {
      directory.close();
      throw e;
    }
  }

  /** A trial takes its lock before it writes data. */
  private static boolean isAbandoned(Path root) {
    try (FileChannel lock = FileChannel.open(root.resolve(LOCK), StandardOpenOption.WRITE)) {
      return Files.exists(root.resolve(DATA)) && lock.tryLock() != null;
    } catch (IOException | OverlappingFileLockException _) {
      return false;
    }
  }

  /** The data directory of the trial's member. */
  Path data() {
    return root.resolve(DATA);
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      delete(root);
    }
  }

  private static void delete(Path root) {
    try {
      MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      log.warn("cannot delete {}: {}", root, e.toString());
    }
  }
}
