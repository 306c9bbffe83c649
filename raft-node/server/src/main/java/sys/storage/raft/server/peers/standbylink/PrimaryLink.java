package sys.storage.raft.server.peers.standbylink;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;

/**
 * A member's calls to one kind of primary. One thread copies and closes, and any thread may call
 * the other methods.
 */
sealed interface PrimaryLink extends AutoCloseable permits ClusterLink, EtcdLink {

  /** Takes one step as the leader of a standby, and returns how long to wait before the next. */
  Duration copy(Optional<PrimaryAccess> access, PromotionMode mode)
      throws IOException, InterruptedException;

  /** The progress, while this member copies. */
  Optional<StandbyStatus.Copying> status();

  /** Aborts the calls that a change of the role or of the access has made useless. */
  void reconsider(Optional<PrimaryAccess> access);

  /** Stops copying, and closes the connections. A later step starts again. */
  @Override
  void close();
}
