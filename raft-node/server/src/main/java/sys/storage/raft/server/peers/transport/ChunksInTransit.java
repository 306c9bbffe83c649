package sys.storage.raft.server.peers.transport;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message.SnapshotChunk;

/**
 * The snapshot chunks that a link has accepted, and whose answers are not overdue yet. Heartbeats
 * overtake a slow chunk on their own connection, so the core takes the chunk for lost. Its copies
 * would fill the path. Thread-safe.
 */
final class ChunksInTransit {

  private record Key(Envelope envelope, long snapshotIndex, long snapshotBytes, long offset) {
    Key(SnapshotChunk it) {
      this(it.envelope(), it.snapshot().index(), it.snapshot().sizeBytes(), it.offset());
    }
  }

  /** Tells for each chunk whether it or its answer is still on its way. */
  private final Map<Key, BooleanSupplier> chunks = new ConcurrentHashMap<>();

  /** Records a chunk that is about to be queued. Returns false if a copy is still on its way. */
  boolean add(SnapshotChunk chunk) {
    chunks.values().removeIf(onItsWay -> !onItsWay.getAsBoolean());
    return chunks.putIfAbsent(new Key(chunk), () -> true) == null;
  }

  void written(List<SnapshotChunk> written, PeerConnector.Connection connection, long nowNanos) {
    for (SnapshotChunk chunk : written) {
      Delivery delivery = connection.follow(nowNanos);
      chunks.put(
          new Key(chunk), () -> connection.isOpen() && !delivery.isOverdue(System.nanoTime()));
    }
  }

  /** Lets every chunk be sent again, because the link has dropped messages. */
  void clear() {
    chunks.clear();
  }
}
