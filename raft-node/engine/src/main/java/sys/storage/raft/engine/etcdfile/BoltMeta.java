package sys.storage.raft.engine.etcdfile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bbolt meta page. The file begins with two meta pages, which transactions overwrite alternately.
 *
 * <p>The layout after the page header, in the byte order of the machine that wrote the file, is:
 * magic (4), format version (4), page size (4), flags (4), root page (8), sequence (8), freelist
 * (8), number of pages (8), transaction id (8), and the FNV-1a hash of these fields (8).
 *
 * @param pageBytes the page size
 * @param root the root page of the tree that lists all buckets
 * @param pages the minimum number of pages that the file must have
 * @param transaction the id of the transaction that wrote this meta page
 */
record BoltMeta(long pageBytes, long root, long pages, long transaction) {

  private static final int MAGIC = 0xED0CDAED;
  private static final int VERSION = 2;
  private static final int CHECKED_BYTES = 56;

  private static final long LEAST_PAGE_BYTES = 1 << 10;
  private static final long MOST_PAGE_BYTES = 1 << 25;

  private static final long FNV_START = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  /** Returns the byte order of a bbolt file, or empty if the file is not a bbolt file. */
  static Optional<ByteOrder> order(BoundsCheckedFile file) throws IOException {
    // The first meta page may be damaged, so also look for the second at each possible page size.
    for (long page = 0; page <= MOST_PAGE_BYTES; page = Math.max(LEAST_PAGE_BYTES, 2 * page)) {
      long at = page + BoltPage.HEADER_BYTES;
      if (at + Integer.BYTES > file.size()) {
        return Optional.empty();
      }
      int magic = ByteBuffer.wrap(file.bytes(at, Integer.BYTES)).getInt();
      if (magic == MAGIC) {
        return Optional.of(ByteOrder.BIG_ENDIAN);
      }
      if (magic == Integer.reverseBytes(MAGIC)) {
        return Optional.of(ByteOrder.LITTLE_ENDIAN);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the newest valid meta page.
   *
   * @throws IOException when neither meta page is valid, or the file is shorter than the meta page
   *     says
   */
  static BoltMeta newest(BoundsCheckedFile file) throws IOException {
    Optional<BoltMeta> first = at(file, 0);
    Optional<BoltMeta> second =
        first.isPresent() ? second(file, first.get().pageBytes) : second(file);
    Optional<BoltMeta> newest =
        Stream.of(first, second)
            .flatMap(Optional::stream)
            .max(Comparator.comparingLong(BoltMeta::transaction));
    BoltMeta found =
        newest.orElseThrow(
            () -> file.damaged(0, "neither of its first two pages has a valid checksum"));
    if (found.pages > file.size() / found.pageBytes) {
      throw file.damaged(
          file.size(),
          "the file ends there, but should have %d pages of %d bytes"
              .formatted(found.pages, found.pageBytes));
    }
    return found;
  }

  private static Optional<BoltMeta> second(BoundsCheckedFile file, long pageBytes)
      throws IOException {
    return at(file, pageBytes).filter(found -> found.pageBytes == pageBytes);
  }

  /**
   * Searches for the second meta page by trying each possible page size. This is needed if the
   * first meta page is damaged, because the page size is then unknown.
   */
  private static Optional<BoltMeta> second(BoundsCheckedFile file) throws IOException {
    Optional<BoltMeta> found = Optional.empty();
    for (long at = LEAST_PAGE_BYTES; at <= MOST_PAGE_BYTES && found.isEmpty(); at *= 2) {
      found = second(file, at);
    }
    return found;
  }

  /** Appends the fields to the header of a page. */
  void writeTo(ByteBuffer page, long freelist) {
    page.putInt(MAGIC).putInt(VERSION).putInt((int) pageBytes).putInt(0);
    page.putLong(root).putLong(0).putLong(freelist).putLong(pages).putLong(transaction);
    byte[] fields = new byte[CHECKED_BYTES];
    page.get(BoltPage.HEADER_BYTES, fields).putLong(checksum(fields));
  }

  private static long checksum(byte[] fields) {
    long sum = FNV_START;
    for (byte one : fields) {
      sum = (sum ^ Byte.toUnsignedLong(one)) * FNV_PRIME;
    }
    return sum;
  }

  private static Optional<BoltMeta> at(BoundsCheckedFile file, long page) throws IOException {
    long at = page + BoltPage.HEADER_BYTES;
    if (at + CHECKED_BYTES + Long.BYTES > file.size()) {
      return Optional.empty();
    }
    long sum = checksum(file.bytes(at, CHECKED_BYTES));
    long pageBytes = file.unsigned32(at + 8);
    if ((int) file.unsigned32(at) != MAGIC
        || file.unsigned32(at + 4) != VERSION
        || file.signed64(at + CHECKED_BYTES) != sum
        || pageBytes < LEAST_PAGE_BYTES
        || pageBytes > MOST_PAGE_BYTES) {
      return Optional.empty();
    }
    return Optional.of(
        new BoltMeta(
            pageBytes, file.signed64(at + 16), file.signed64(at + 40), file.signed64(at + 48)));
  }
}
