package sys.storage.raft.engine.etcdfile;

import java.io.IOException;

/**
 * An element of a bbolt leaf page, which locates one key and its value.
 *
 * @param at the element's offset in the file
 * @param isBucket whether the value is a nested bucket
 */
record BoltEntry(
    long at, boolean isBucket, long keyAt, int keyBytes, long valueAt, long valueBytes) {

  static final int BUCKET = 1;

  /**
   * A longer bbolt key is treated as damage. The bbolt keys that etcd generates are short; only
   * those that are names, such as user and role names, can be long.
   */
  private static final int MAX_KEY_BYTES = 1 << 20;

  static BoltEntry at(BoundsCheckedFile file, long at) throws IOException {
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
