package sys.storage.raft.engine.standby.etcd;

import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.settings.MemoryLimit;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.etcd.api.Event;

/**
 * Decides how much of etcd's data fits into a member's memory. The leader must know that before it
 * proposes, because an entry that does not fit stops every member, and again at each restart.
 */
record CopyMemory(LocalClusterAccess cluster) {
  /** A bound on what a change takes in the history and the indexes, besides its key and values. */
  private static final int CHANGE_BYTES = 128;

  /** The most data with which the leader still admits the largest entry. */
  long dataLimit() {
    return Math.max(0, MemoryLimit.fullAt(cluster.memoryLimitBytes()) - 2L * Value.MAX_BYTES);
  }

  boolean isFull() {
    return cluster.state().memoryBytes() > dataLimit();
  }

  String refusal(long neededBytes) {
    return "etcd's data takes %d MiB, and has outgrown the %d MiB that a member of this cluster has room for. %s"
        .formatted(
            Math.ceilDiv(neededBytes, 1 << 20), dataLimit() >> 20, Remedy.MORE_MEMORY.text());
  }

  /**
   * Returns the bytes that the next batch may add. One batch may use half of the reserve that a
   * full member keeps for deletions.
   */
  long roomForBatch() {
    long most = cluster.memoryLimitBytes();
    return most - (most - MemoryLimit.fullAt(most)) / 2 - cluster.state().memoryBytes();
  }

  /**
   * Estimates the memory that a revision adds. The history copies each replaced value, so even a
   * small event may need much memory.
   */
  long growth(EtcdClient.Revision revision) {
    long bytes = 0;
    for (Event event : revision.events()) {
      byte[] key = event.getKv().getKey().toByteArray();
      // The batch reports the events that this store cannot hold at all.
      if (key.length > 0 && DataTooLarge.fits(key.length, event.getKv().getValue().size())) {
        // A later revision of the same batch may copy the new value too.
        bytes += CHANGE_BYTES + 2L * event.getSerializedSize();
        bytes += cluster.state().get(Key.of(key)).value().map(KeyValue::bytes).orElse(0);
      }
    }
    return bytes;
  }
}
