package sys.storage.raft.engine.state.standby;

import java.io.DataInputStream;
import java.io.IOException;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.etcd.api.Event;

/** Executes an encoded {@link EtcdBatch}, with one event in memory at a time. */
public final class EtcdBatchReader {

  /** How a batch ended. */
  public enum Result {
    COMPLETE,
    /** A revision is missing, so the items after it were not executed. */
    GAP,
    /** An event does not follow from the data, which is therefore not a copy of etcd's data. */
    CONTRADICTION
  }

  private final DataInputStream in;
  private final Keyspace keyspace;

  public EtcdBatchReader(DataInputStream in, Keyspace keyspace) {
    this.in = in;
    this.keyspace = keyspace;
  }

  /** Executes the items in order, and skips the revisions that the keyspace already has. */
  public Result execute() throws IOException {
    for (int kind = in.read(); kind >= 0; kind = in.read()) {
      switch (kind) {
        case EtcdBatch.GRANT -> grant(in.readLong(), in.readLong());
        case EtcdBatch.REVOKE -> keyspace.leases().revoke(in.readLong());
        case EtcdBatch.REVISION -> {
          Result result = revision(EtcdRevisions.fromEtcd(in.readLong()), in.readInt());
          if (result != Result.COMPLETE) {
            return result;
          }
        }
        default -> throw new IOException("a batch from etcd has an item of unknown kind " + kind);
      }
    }
    return Result.COMPLETE;
  }

  private void grant(long lease, long seconds) {
    // etcd's clients choose IDs, so an ID can come back with another TTL.
    keyspace.leases().revoke(lease);
    keyspace.leases().grant(lease, seconds);
  }

  private Result revision(long revision, int events) throws IOException {
    if (revision > keyspace.revision() + 1) {
      return Result.GAP;
    }
    if (revision <= keyspace.revision()) {
      for (int i = 0; i < events; i++) {
        in.skipNBytes(in.readInt());
      }
      return Result.COMPLETE;
    }
    long historyEnd = keyspace.history().end();
    boolean agrees = true;
    for (int i = 0; i < events; i++) {
      agrees &= apply(Event.parseFrom(in.readNBytes(in.readInt())));
    }
    if (keyspace.history().end() == historyEnd) {
      return Result.CONTRADICTION; // The history cannot hold a revision without changes.
    }
    keyspace.commit();
    return agrees ? Result.COMPLETE : Result.CONTRADICTION;
  }

  /** Returns whether the event had the same effect as in etcd. */
  private boolean apply(Event event) {
    var theirs = event.getKv();
    Key key = Key.of(theirs.getKey().toByteArray());
    if (event.getType() == Event.EventType.DELETE) {
      return keyspace.delete(key);
    }
    var _ = keyspace.put(key, Value.of(theirs.getValue().toByteArray()), theirs.getLease());
    KeyValue ours = keyspace.get(key).orElseThrow();
    return ours.version() == theirs.getVersion()
        && EtcdRevisions.toEtcd(ours.createRevision()) == theirs.getCreateRevision();
  }
}
