package sys.storage.raft.engine.admin.inspection;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.etcd.api.LocateResponse;

/** A cluster's backups with its archived log. Reading them needs as much memory as a member has. */
public interface Archive {

  /** The flags of a command that can name an archive. */
  interface Flags {
    /** Returns empty if the user has named none. */
    Optional<Archive> archive(TimeText times);
  }

  /** Asks the running cluster whether an archived entry is in its log. */
  @FunctionalInterface
  interface Witness {
    LocateResponse.Recognition recognize(LogMark entry) throws IOException, InterruptedException;
  }

  /** Fails unless this is the archive of a cluster with that ID. */
  void requireCluster(UUID id) throws IOException;

  /**
   * Returns the part of this archive that the running cluster has written. A cluster on copied
   * volumes has the same ID and folder, so only its log tells them apart. A user who names a backup
   * has chosen its history, and gets only a warning.
   *
   * @throws IOException if no part is proven to be the cluster's
   */
  Archive provenBy(Witness cluster, Consumer<String> warnings)
      throws IOException, InterruptedException;

  /** Fails if several clusters have written this archive, and the user has not chosen one. */
  void requireOneHistory() throws IOException;

  /**
   * Loads a past state. If that is impossible, the error names the oldest moment in the archive.
   */
  PastKeys load(Moment moment, Consumer<String> warnings) throws IOException, InterruptedException;

  /** Lists changes, and returns the archive's last revision if the query goes on beyond it. */
  OptionalLong list(ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException;
}
