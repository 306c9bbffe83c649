package sys.storage.raft.node.etcdfile;

import java.io.IOException;

/**
 * One page of a bbolt file, with those behind it that hold the rest of its content: a header of 16
 * bytes, 16 bytes for each element, then keys and values. An element says where its key begins,
 * counted from itself.
 *
 * @param at where the page begins in the file
 * @param end first byte behind it
 * @param count of its elements
 */
record BoltPage(ForeignFile file, long at, long end, boolean isBranch, int count) {

  static final int HEADER_BYTES = 16;

  private static final int FLAGS_AT = 8;
  private static final int COUNT_AT = 10;
  private static final int OVERFLOW_AT = 12;
  private static final int ELEMENT_BYTES = 16;

  private static final int BRANCH = 1;
  private static final int LEAF = 2;

  /** A page with a number. */
  static BoltPage of(ForeignFile file, BoltMeta meta, long number) throws IOException {
    long at = number * meta.pageBytes();
    file.load(at, meta.pageBytes());
    long found = file.signed64(at);
    if (found != number) {
      throw file.damaged(at, "page %d says that it is page %d".formatted(number, found));
    }
    long pages = 1 + file.unsigned32(at + OVERFLOW_AT);
    if (pages > meta.pages() - number) {
      throw file.damaged(
          at + OVERFLOW_AT,
          "page %d spans %d pages, but the file has %d".formatted(number, pages, meta.pages()));
    }
    if (pages > 1) {
      file.load(at, pages * meta.pageBytes());
    }
    return at(file, at, at + pages * meta.pageBytes());
  }

  /** A page that stands anywhere. */
  static BoltPage at(ForeignFile file, long at, long end) throws IOException {
    int flags = file.unsigned16(at + FLAGS_AT);
    if (flags != BRANCH && flags != LEAF) {
      throw file.damaged(at + FLAGS_AT, "a page has the unknown type %d".formatted(flags));
    }
    int count = file.unsigned16(at + COUNT_AT);
    if (at + HEADER_BYTES + (long) count * ELEMENT_BYTES > end) {
      throw file.damaged(at + COUNT_AT, "a page is too small for its %d elements".formatted(count));
    }
    return new BoltPage(file, at, end, flags == BRANCH, count);
  }

  private long element(int index) {
    return at + HEADER_BYTES + (long) index * ELEMENT_BYTES;
  }

  /** The page below an element of a branch. */
  long child(int index) throws IOException {
    return file.signed64(element(index) + 8);
  }

  /** An element of a leaf. */
  BoltEntry entry(int index) throws IOException {
    BoltEntry entry = BoltEntry.at(file, element(index));
    if (entry.valueAt() + entry.valueBytes() > end) {
      throw file.damaged(element(index), "an element extends beyond its page");
    }
    return entry;
  }
}
