package sys.storage.raft.engine.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a new bbolt file from sorted keys. Each tree is built from its leaves upwards, so only one
 * unfinished page per level is in memory. The file is little-endian, like amd64 and arm64. Not
 * thread-safe.
 */
final class BoltWriter {

  /** bbolt refuses to update a longer key. */
  static final int MAX_KEY_BYTES = 32 << 10;

  private static final int PAGE_BYTES = 4 << 10;
  private static final int META = 4;
  private static final int FREELIST = 16;

  /** The freelist, which is empty, follows the two meta pages. */
  private static final int FREELIST_PAGE = 2;

  /** When bbolt deletes keys, it panics at a branch with fewer children. */
  private static final int MIN_CHILDREN = 2;

  private final FileChannel file;
  private final SortedMap<String, Tree> buckets = new TreeMap<>();
  private long pages = FREELIST_PAGE + 1;

  BoltWriter(FileChannel file) {
    this.file = file;
  }

  /** Returns a bucket, and creates it if necessary. */
  Tree bucket(String name) {
    return buckets.computeIfAbsent(name, _ -> new Tree(0));
  }

  /** Writes the unfinished pages, the list of buckets and the meta pages. */
  void finish() throws IOException {
    var list = new Tree(BoltEntry.BUCKET);
    for (Map.Entry<String, Tree> bucket : buckets.entrySet()) {
      list.put(
          bucket.getKey().getBytes(UTF_8),
          buffer(BoltFile.BUCKET_BYTES).putLong(bucket.getValue().finish()).array());
    }
    long root = list.finish();
    write(page(FREELIST_PAGE, FREELIST, 0, PAGE_BYTES));
    for (int number = 0; number < FREELIST_PAGE; number++) {
      ByteBuffer page = page(number, META, 0, PAGE_BYTES);
      new BoltMeta(PAGE_BYTES, root, pages, number).writeTo(page, FREELIST_PAGE);
      write(page);
    }
  }

  private static ByteBuffer buffer(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Returns a page with its overflow pages, positioned after the header. */
  private static ByteBuffer page(long number, int type, int count, int bytes) {
    int span = Math.ceilDiv(bytes, PAGE_BYTES);
    return buffer(span * PAGE_BYTES)
        .putLong(number)
        .putShort((short) type)
        .putShort((short) count)
        .putInt(span - 1);
  }

  private long write(ByteBuffer page) throws IOException {
    long number = page.clear().getLong(0);
    for (long at = number * PAGE_BYTES; page.hasRemaining(); ) {
      at += file.write(page, at);
    }
    pages = Math.max(pages, number + page.capacity() / PAGE_BYTES);
    return number;
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Element(byte[] key, byte[] value) {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Child(byte[] firstKey, long page) {}

  private static int branchBytes(List<Child> children) {
    return BoltPage.HEADER_BYTES
        + children.stream().mapToInt(it -> BoltPage.ELEMENT_BYTES + it.firstKey.length).sum();
  }

  /** The B+ tree of one bucket. */
  final class Tree {
    private final int elementFlags;
    private final List<Element> leaf = new ArrayList<>();
    private int leafBytes = BoltPage.HEADER_BYTES;

    /** The pages that have no parent yet, by level. The leaves are level 0. */
    private final List<List<Child>> levels = new ArrayList<>();

    private Tree(int elementFlags) {
      this.elementFlags = elementFlags;
    }

    /** Adds a key, which must be greater than the previous one. */
    void put(byte[] key, byte[] value) throws IOException {
      if (!leaf.isEmpty() && Arrays.compareUnsigned(leaf.getLast().key, key) >= 0) {
        throw new IllegalArgumentException("a key is not greater than the previous key");
      }
      int bytes = BoltPage.ELEMENT_BYTES + key.length + value.length;
      int free = Math.floorMod(-leafBytes, PAGE_BYTES);
      // Padding counts towards etcd's quota, so a leaf overflows rather than waste over an eighth.
      if (bytes > free && free <= leafBytes / 8) {
        writeLeaf();
      }
      leaf.add(new Element(key, value));
      leafBytes += bytes;
    }

    private void writeLeaf() throws IOException {
      ByteBuffer page = page(pages, BoltPage.LEAF, leaf.size(), leafBytes);
      int keyAt = page.position() + leaf.size() * BoltPage.ELEMENT_BYTES;
      for (Element element : leaf) {
        int offset = keyAt - page.position();
        page.putInt(elementFlags).putInt(offset);
        page.putInt(element.key.length).putInt(element.value.length);
        page.put(keyAt, element.key).put(keyAt + element.key.length, element.value);
        keyAt += element.key.length + element.value.length;
      }
      add(0, new Child(leaf.isEmpty() ? new byte[0] : leaf.getFirst().key, write(page)));
      leaf.clear();
      leafBytes = BoltPage.HEADER_BYTES;
    }

    private void add(int level, Child child) throws IOException {
      if (level == levels.size()) {
        levels.add(new ArrayList<>());
      }
      List<Child> children = levels.get(level);
      children.add(child);
      if (children.size() >= 2 * MIN_CHILDREN && branchBytes(children) > PAGE_BYTES) {
        writeBranch(level + 1, children.subList(0, children.size() - MIN_CHILDREN));
      }
    }

    private void writeBranch(int level, List<Child> children) throws IOException {
      ByteBuffer page = page(pages, BoltPage.BRANCH, children.size(), branchBytes(children));
      int keyAt = page.position() + children.size() * BoltPage.ELEMENT_BYTES;
      for (Child child : children) {
        page.putInt(keyAt - page.position()).putInt(child.firstKey.length).putLong(child.page);
        page.put(keyAt, child.firstKey);
        keyAt += child.firstKey.length;
      }
      add(level, new Child(children.getFirst().firstKey, write(page)));
      children.clear();
    }

    /** Writes the unfinished pages, and returns the number of the root. */
    private long finish() throws IOException {
      writeLeaf();
      for (int level = 0; levels.get(level).size() > 1; level++) {
        writeBranch(level + 1, levels.get(level));
      }
      return levels.getLast().getFirst().page;
    }
  }
}
