package sys.storage.raft.engine.etcdfile;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.etcd.api.Lease;

/** Writes etcd's leases. A snapshot orders their IDs as signed numbers, and bbolt as bytes. */
final class LeaseBucketWriter {

  private static final byte GRANTED = 0;
  private static final byte NAMED_BY_KEY = 1;

  private final ExternalSort sort;
  private long previous = Leases.NONE;
  private long written;

  LeaseBucketWriter(ScratchFile scratch) {
    sort = new ExternalSort(scratch);
  }

  void grant(long id, long seconds) throws IOException {
    add(id, GRANTED, seconds);
  }

  /**
   * Notes the lease of a key. In a cluster that follows an etcd, the lease may be gone already. It
   * then gets one second, because etcd would keep the key for ever.
   */
  void require(long id) throws IOException {
    if (id != Leases.NONE) {
      add(id, NAMED_BY_KEY, 1);
    }
  }

  private void add(long id, byte rank, long seconds) throws IOException {
    sort.add(
        ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(id).put(rank).putLong(seconds).array());
  }

  void writeTo(BoltWriter file) throws IOException {
    BoltWriter.Tree bucket = file.bucket("lease");
    sort.drain(record -> {
      long id = Longs.fromByteArray(record);
      if (id != previous) {
        long seconds = ByteBuffer.wrap(record).getLong(Long.BYTES + 1);
        bucket.put(
            Longs.toByteArray(id),
            Lease.newBuilder().setID(id).setTTL(seconds).build().toByteArray());
        previous = id;
        written++;
      }
    });
  }

  long written() {
    return written;
  }
}
