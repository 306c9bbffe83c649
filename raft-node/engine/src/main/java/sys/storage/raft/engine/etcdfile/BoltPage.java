package sys.storage.raft.engine.etcdfile;

import java.io.IOException;

/**
 * A bbolt page together with its overflow pages. The layout is a 16-byte header, 16 bytes per
 * element, and then the keys and values. Each element stores the offset of its key relative to the
 * element.
 *
 * @param at the page's offset in the file
 * @param end the offset of the first byte after the page
 * @param count the number of elements
 */
record BoltPage(BoundsCheckedFile file, long at, long end, boolean isBranch, int count) {

  static final int HEADER_BYTES = 16;

  private static final int FLAGS_AT = 8;
  private static final int COUNT_AT = 10;
  private static final int OVERFLOW_AT = 12;
  static final int ELEMENT_BYTES = 16;

  static final int BRANCH = 1;
  static final int LEAF = 2;

  /** Reads the page with the given number. */
  static BoltPage of(BoundsCheckedFile file, BoltMeta meta, long number) throws IOException {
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

  /** Reads a page at any offset, such as the inline page of a small bucket. */
  static BoltPage at(BoundsCheckedFile file, long at, long end) throws IOException {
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

  /** Returns the number of the child page that an element of this branch page refers to. */
  long child(int index) throws IOException {
    return file.signed64(element(index) + 8);
  }

  /** Returns an element of this leaf page. */
  BoltEntry entry(int index) throws IOException {
    BoltEntry entry = BoltEntry.at(file, element(index));
    if (entry.valueAt() + entry.valueBytes() > end) {
      throw file.damaged(element(index), "an element extends beyond its page");
    }
    return entry;
  }
}
