package sys.storage.raft.node.inspection;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** A cluster's backups with its archived log. Reading them needs as much memory as a member has. */
public interface Archive {

  /** The flags of a command that can name an archive. */
  interface Flags {
    /** Returns empty if the user has named none. */
    Optional<Archive> archive(TimeText times);
  }

  /** Fails unless this is the archive of that cluster. */
  void requireCluster(UUID id) throws IOException;

  /**
   * Loads a past state. If that is impossible, the error names the oldest moment in the archive.
   */
  PastKeys load(Moment moment) throws IOException, InterruptedException;

  /** Lists changes, and returns the archive's last revision if the query goes on beyond it. */
  OptionalLong list(ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException;
}
