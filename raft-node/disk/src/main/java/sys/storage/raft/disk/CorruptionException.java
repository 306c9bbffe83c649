package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when data on disk differs from what was written. The member must not start from this data,
 * because it may have acknowledged the damaged part. The remedy is to replace the member.
 */
public final class CorruptionException extends IOException {

  private static final long serialVersionUID = 1;

  /**
   * Creates an exception whose message locates the damage.
   *
   * @param offset the position of the damage in the file, in bytes
   * @param finding what is wrong at that position
   */
  public CorruptionException(Path file, long offset, String finding) {
    super("%s is corrupt at byte %d: %s".formatted(file, offset, finding));
  }
}
