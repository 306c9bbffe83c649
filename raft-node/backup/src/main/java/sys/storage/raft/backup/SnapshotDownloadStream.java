package sys.storage.raft.backup;

import com.google.common.primitives.Ints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.CRC32C;
import sys.storage.raft.engine.admin.export.SnapshotOffer;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * Streams a member's snapshot in the format of {@code etcdctl snapshot save} ({@link
 * EtcdctlSnapshotFormat}). Parts are fetched from the member on demand, within the rate limit.
 */
final class SnapshotDownloadStream extends InputStream {

  private final BackupSource calls;
  private final String member;
  private final SnapshotOffer offer;
  private final TransferThrottle pace;
  private final ProgressLog progress;
  private final MessageDigest hash = EtcdctlSnapshotFormat.newHash();
  private final CRC32C checksum = new CRC32C();
  private final ByteArrayOutputStream storedChecksum = new ByteArrayOutputStream();
  private final byte[] filling;

  private byte[] part = new byte[0];
  private int used;
  private long fetched;
  private boolean filled;
  private boolean ended;

  SnapshotDownloadStream(
      BackupSource calls,
      String member,
      SnapshotOffer offer,
      boolean confirmed,
      TransferThrottle pace) {
    this.calls = calls;
    this.member = member;
    this.offer = offer;
    this.pace = pace;
    this.progress = new ProgressLog("copying the snapshot of " + offer.member(), offer.sizeBytes());
    this.filling = EtcdctlSnapshotFormat.filling(offer.sizeBytes(), confirmed);
  }

  /** The length of the whole stream, including the padding and the hash. */
  long sizeBytes() {
    return offer.sizeBytes() + filling.length + hash.getDigestLength();
  }

  @Override
  public int read() throws IOException {
    return fill() ? Byte.toUnsignedInt(part[used++]) : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int taken = Math.min(length, part.length - used);
    System.arraycopy(part, used, target, offset, taken);
    used += taken;
    return taken;
  }

  private boolean fill() throws IOException {
    if (used < part.length) {
      return true;
    }
    if (ended) {
      return false;
    }
    used = 0;
    if (fetched < offer.sizeBytes()) {
      part = fetch();
      verifyPart();
      fetched += part.length;
      progress.reached(fetched);
      hash.update(part);
    } else if (!filled) {
      filled = true;
      part = filling;
      hash.update(part);
    } else {
      ended = true;
      part = hash.digest();
    }
    return true;
  }

  /** The hash must not vouch for a file that was damaged or rewritten between two parts. */
  private void verifyPart() throws IOException {
    int covered = Math.clamp(offer.sizeBytes() - Integer.BYTES - fetched, 0, part.length);
    checksum.update(part, 0, covered);
    storedChecksum.write(part, covered, part.length - covered);
    if (storedChecksum.size() >= Integer.BYTES
        && !Arrays.equals(
            storedChecksum.toByteArray(), Ints.toByteArray((int) checksum.getValue()))) {
      throw new IOException(
          "the snapshot from %s has a wrong checksum: take the backup again".formatted(member));
    }
  }

  private byte[] fetch() throws IOException {
    try {
      byte[] next = calls.part(member, offer, fetched);
      if (next.length == 0) {
        throw new IOException(
            "%s closed the stream before the snapshot was complete".formatted(member));
      }
      pace.passed(next.length);
      return next;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
