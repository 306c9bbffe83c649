package sys.storage.raft.backup;

import java.nio.charset.StandardCharsets;

/**
 * Tells apart the writers of one folder. A cluster that runs on copies of another cluster's volumes
 * has the same cluster ID, and so the same folder. Neither may delete or continue the other's
 * files.
 *
 * @param tag a short digest of the writer's ID, which is safe in a file name
 */
public record Owner(String tag) {

  /** The owner of files from earlier releases, and of a command that was given no ID. */
  public static final Owner NONE = new Owner("");

  private static final int TAG_LENGTH = 8;

  /** Returns the owner with an ID, such as the UID of a RaftCluster. */
  public static Owner of(String id) {
    return id.isEmpty()
        ? NONE
        : new Owner(
            BackupTaker.sha256(id.getBytes(StandardCharsets.UTF_8)).substring(0, TAG_LENGTH));
  }

  /** Whether the two may be the same writer. */
  boolean shares(Owner other) {
    return equals(NONE) || other.equals(NONE) || equals(other);
  }

  /** The part of a file name that names this owner. */
  String suffix() {
    return tag.isEmpty() ? "" : "." + tag;
  }
}
