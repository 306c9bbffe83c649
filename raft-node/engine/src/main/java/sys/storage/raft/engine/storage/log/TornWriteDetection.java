package sys.storage.raft.engine.storage.log;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/**
 * Makes torn writes recognisable. A disk writes a 512-byte sector completely or not at all, and
 * segments are zero-filled before use. A sector that was not written because of a crash is
 * therefore all zero.
 *
 * <p>A zero sector proves a torn write only if no sector of a complete frame is zero or nearly
 * zero. For example, a value of 600 zero bytes can fill a sector with zeros. If a bit elsewhere in
 * that frame flipped, the frame would look torn, and an acknowledged write would be truncated. Each
 * sector of a frame therefore has at least {@value #MIN_SET_BITS} set bits. A body with a sparser
 * sector is whitened, that is, XORed with a pseudo-random stream.
 */
final class TornWriteDetection {

  static final int BYTES = 512;

  /** At least this many bits would have to flip to make a written sector look unwritten. */
  static final int MIN_SET_BITS = 64;

  private TornWriteDetection() {}

  static long roundUp(long bytes) {
    return (bytes + BYTES - 1) / BYTES * BYTES;
  }

  /** Whether a whole sector of these bytes, counted from the start, has too few bits set. */
  static boolean anySparse(ByteBuffer bytes) {
    for (int sector = 0; sector + BYTES <= bytes.limit(); sector += BYTES) {
      if (setBits(bytes, sector) < MIN_SET_BITS) {
        return true;
      }
    }
    return false;
  }

  /** Whether a whole sector of these bytes, counted from the start, is all zero. */
  static boolean anyZero(ByteBuffer bytes) {
    for (int sector = 0; sector + BYTES <= bytes.limit(); sector += BYTES) {
      if (isZero(bytes, sector, BYTES)) {
        return true;
      }
    }
    return false;
  }

  static boolean isZero(ByteBuffer bytes, int from, int length) {
    for (int i = from; i < from + length; i += Long.BYTES) {
      if (bytes.getLong(i) != 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * XORs the bytes with a pseudo-random stream that is seeded by the salt and the sequence number.
   * A second call restores the original bytes. Salt 0 leaves them unchanged.
   */
  static void whiten(ByteBuffer bytes, int from, int length, int salt, long sequence) {
    if (salt == 0) {
      return;
    }
    var stream = new SplittableRandom(sequence * 31 + salt);
    int end = from + length;
    int i = from;
    for (; i + Long.BYTES <= end; i += Long.BYTES) {
      bytes.putLong(i, bytes.getLong(i) ^ stream.nextLong());
    }
    for (; i < end; i++) {
      bytes.put(i, (byte) (bytes.get(i) ^ stream.nextInt()));
    }
  }

  /** Counts the set bits of a sector, and stops once the minimum is reached. */
  private static int setBits(ByteBuffer bytes, int sector) {
    int count = 0;
    for (int i = sector; i < sector + BYTES && count < MIN_SET_BITS; i += Long.BYTES) {
      count += Long.bitCount(bytes.getLong(i));
    }
    return count;
  }
}
