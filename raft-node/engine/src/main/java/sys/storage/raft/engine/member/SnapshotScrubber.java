package sys.storage.raft.engine.member;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.DiskTrouble;

/**
 * Verifies the newest snapshot in the background. Damage must be found while the member runs,
 * because only a running member can write the snapshot again.
 *
 * <p>The check reads through the page cache, so it misses damage under a cached page. The Raft log
 * is verified only when it is read.
 */
public final class SnapshotScrubber {

  private static final Logger log = LoggerFactory.getLogger(SnapshotScrubber.class);

  /** The average rate of reading. A larger snapshot is verified less often. */
  private static final long BYTES_PER_SECOND = 1 << 20;

  /** The rate while a peer may need the snapshot, because that peer refuses a damaged file. */
  private static final long NEEDED_BYTES_PER_SECOND = 64 << 20;

  private final RaftNode node;
  private long verifiedNanos = System.nanoTime();

  public SnapshotScrubber(RaftNode node) {
    this.node = node;
  }

  /** Returns whether there is a snapshot that is due. Never blocks. */
  public boolean isDue() {
    return node.member().filter(this::isDue).isPresent();
  }

  /** Verifies the snapshot if that is due. Calls must not overlap. */
  public void check() {
    node.member().filter(this::isDue).ifPresent(this::verify);
  }

  private boolean isDue(RaftMember member) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - verifiedNanos);
    SnapshotMetadata snapshot = member.newestSnapshot();
    return snapshot.index() > 0 && seconds >= intervalSeconds(snapshot, member.status().peers());
  }

  static long intervalSeconds(SnapshotMetadata snapshot, List<CoreStatus.PeerStatus> peers) {
    boolean needed =
        peers.stream().anyMatch(peer -> peer.active() && peer.matchIndex() < snapshot.index());
    return snapshot.sizeBytes() / (needed ? NEEDED_BYTES_PER_SECOND : BYTES_PER_SECOND);
  }

  private void verify(RaftMember member) {
    try {
      var _ = member.repairSnapshot();
    } catch (IOException e) {
      log.warn("cannot verify the newest snapshot: {}", DiskTrouble.of(e));
    }
    verifiedNanos = System.nanoTime();
  }
}
