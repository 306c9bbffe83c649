package sys.storage.raft.engine.member;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus.PeerStatus;
import sys.storage.raft.engine.storage.NodeStorage;

/**
 * Keeps the snapshots and the log that transfers need, and warns when the volume has no room for
 * them. The core keeps the log for peers, and an export keeps its snapshot open. Not thread-safe.
 */
final class TransferRetention {

  private static final Logger log = LoggerFactory.getLogger(TransferRetention.class);

  private final NodeStorage storage;
  private final Supplier<List<PeerStatus>> peers;
  private final ExportReaders exports;

  /** Receivers that are behind this index have lost what they need. */
  private long abandonedUpTo;

  TransferRetention(NodeStorage storage, Supplier<List<PeerStatus>> peers, ExportReaders exports) {
    this.storage = storage;
    this.peers = peers;
    this.exports = exports;
  }

  /** Tells the storage what the transfers need now. Returns whether they need anything. */
  boolean update() throws IOException {
    List<PeerStatus> receivers = receivers();
    long exportedAfter = exports.neededAfter();
    storage.keepForTransfers(
        receivers.stream()
            .filter(peer -> peer.transfer().isPresent())
            .map(peer -> peer.keptAfter().orElseThrow())
            .collect(Collectors.toSet()),
        exportedAfter - 1); // An archiver checks the entry from which it continues.
    return !receivers.isEmpty() || exportedAfter != Long.MAX_VALUE;
  }

  /** Gives up the transfers that need an entry up to the index, or an older snapshot. */
  void abandonUpTo(long index) throws IOException {
    for (PeerStatus peer : receivers()) {
      if (peer.keptAfter().orElseThrow() < index) {
        warn(peer.member().name());
      }
    }
    if (exports.abandonUpTo(index)) {
      warn("a standby or an archiver that continues from an exported snapshot");
    }
    abandonedUpTo = Math.max(abandonedUpTo, index);
    update();
  }

  private List<PeerStatus> receivers() {
    return peers.get().stream().filter(it -> it.keptAfter().orElse(-1) >= abandonedUpTo).toList();
  }

  private static void warn(String receiver) {
    log.warn(
        "no room to keep the snapshot and the log for {}, which may have to start over."
            + " Enlarge the volume, write less, or give the receiver a faster link",
        receiver);
  }
}
