package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.standby.StandbyFiles.StoredAccess;

/** The primary's endpoints and credentials, as last sent by the operator. Thread-safe. */
public final class StoredPrimaryAccess {

  private final RaftNode node;
  private final StandbyFiles files;
  private volatile Optional<StoredAccess> stored;

  public StoredPrimaryAccess(RaftNode node, StandbyFiles files) {
    this.node = node;
    this.files = files;
    this.stored = files.readAccess();
  }

  public Optional<PrimaryAccess> get() {
    return stored
        .filter(it -> node.clusterId().map(it.clusterId()::equals).orElse(true))
        .map(StoredAccess::access);
  }

  /** Taking over without a hand-over can make two primaries, so it must have been asked for. */
  public PromotionMode promotionMode() {
    return get().flatMap(PrimaryAccess::promotion).orElse(PromotionMode.PLANNED);
  }

  /** Returns whether anything changed. */
  public synchronized boolean set(UUID clusterId, Optional<PrimaryAccess> access)
      throws IOException {
    Optional<StoredAccess> next = access.map(it -> new StoredAccess(clusterId, it));
    if (next.equals(stored)) {
      return false;
    }
    files.writeAccess(next);
    stored = next;

    return true;
  }
}
