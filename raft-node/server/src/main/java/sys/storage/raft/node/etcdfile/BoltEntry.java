package sys.storage.raft.node.etcdfile;

import java.io.IOException;

/**
 * An element of a leaf of a bbolt file, by which its key and its value are found.
 *
 * @param at where the element stands in the file
 * @param isBucket whether the value is another tree
 */
record BoltEntry(
    long at, boolean isBucket, long keyAt, int keyBytes, long valueAt, long valueBytes) {

  private static final int BUCKET = 1;

  /** Keys that etcd makes are short, but for a bucket of users by name. */
  private static final int MAX_KEY_BYTES = 1 << 20;

  static BoltEntry at(ForeignFile file, long at) throws IOException {
    long flags = file.unsigned32(at);
    long keyAt = at + file.unsigned32(at + 4);
    long keyBytes = file.unsigned32(at + 8);
    long valueBytes = file.unsigned32(at + 12);
    if (keyBytes > MAX_KEY_BYTES || keyAt + keyBytes + valueBytes > file.size()) {
      throw file.damaged(at, "an element has an invalid key size or value size");
    }
    return new BoltEntry(
        at, (flags & BUCKET) != 0, keyAt, (int) keyBytes, keyAt + keyBytes, valueBytes);
  }
}
