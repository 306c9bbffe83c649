package sys.storage.raft.engine.state.keyspace;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;

/**
 * An incremental hash of a set of keys and values. The hash is the sum of the entries' hashes, so
 * it is independent of order, and a change rehashes only the affected entry. It detects accidental
 * differences, but is not cryptographically secure.
 */
public final class ContentHash {

  private static final long MIX_1 = 0xBF58_476D_1CE4_E5B9L;
  private static final long MIX_2 = 0x94D0_49BB_1331_11EBL;

  private static final int NUMBERS_BYTES = 5 * Long.BYTES;

  private final CRC32 low = new CRC32();
  private final CRC32C high = new CRC32C();

  /** A reusable buffer for an entry's numeric fields, its key, and its value if that fits. */
  private final ByteBuffer beginning = ByteBuffer.allocate(NUMBERS_BYTES + Key.MAX_BYTES);

  private long sum;

  public void add(KeyValue keyValue) {
    sum += hash(keyValue);
  }

  void remove(KeyValue keyValue) {
    sum -= hash(keyValue);
  }

  /** Returns the hash of the entries together with their revision. */
  public long at(long revision) {
    return mix(sum ^ mix(revision));
  }

  /**
   * Combines two hardware-accelerated CRCs. The result is mixed to make it non-linear, because
   * plain CRCs could cancel out in the sum.
   */
  private long hash(KeyValue keyValue) {
    byte[] key = keyValue.key().bytes();
    byte[] value = keyValue.value().bytes();
    long lease = keyValue.lease();
    // Lease 0 is left out, so that the hash matches that of releases which had no leases.
    beginning
        .clear()
        .putLong(key.length)
        .putLong(keyValue.createRevision())
        .putLong(keyValue.modRevision())
        .putLong(keyValue.version());
    if (lease != 0) {
      beginning.putLong(lease);
    }
    beginning.put(key);
    // Copying a short value is cheaper than a second call to each CRC.
    boolean isShort = value.length <= beginning.remaining();
    if (isShort) {
      beginning.put(value);
    }
    low.reset();
    low.update(beginning.array(), 0, beginning.position());
    high.reset();
    high.update(beginning.array(), 0, beginning.position());
    if (!isShort) {
      low.update(value);
      high.update(value);
    }
    return mix(high.getValue() << Integer.SIZE | low.getValue());
  }

  /** The finalizer of SplitMix64 (Steele, Lea, Flood 2014). */
  public static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * MIX_1;
    mixed = (mixed ^ (mixed >>> 27)) * MIX_2;
    return mixed ^ (mixed >>> 31);
  }
}
