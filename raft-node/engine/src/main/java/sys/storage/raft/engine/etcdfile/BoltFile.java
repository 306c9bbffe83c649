package sys.storage.raft.engine.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a bbolt file, which is a B+ tree of named buckets. Each bucket is a B+ tree too. The file
 * is read page by page, and the freelist is ignored. Not thread-safe.
 */
final class BoltFile implements Closeable {

  /** A generous bound: with a fan-out of about 100, etcd's trees have at most five levels. */
  private static final int MAX_DEPTH = 32;

  static final int BUCKET_BYTES = 16;

  private final BoundsCheckedFile file;
  private final BoltMeta meta;
  private final Map<String, BoltEntry> buckets = new HashMap<>();
  private long pagesRead;

  private BoltFile(BoundsCheckedFile file, BoltMeta meta) {
    this.file = file;
    this.meta = meta;
  }

  /** Returns whether the file's first pages identify it as a bbolt file. */
  static boolean isOne(Path path) throws IOException {
    try (BoundsCheckedFile file = BoundsCheckedFile.open(path)) {
      return BoltMeta.order(file).isPresent();
    }
  }

  /**
   * Opens the file and reads its list of buckets.
   *
   * @throws IOException when the file is damaged
   */
  static BoltFile open(Path path) throws IOException {
    BoundsCheckedFile file = BoundsCheckedFile.open(path);
    try {
      file.setOrder(BoltMeta.order(file).orElse(ByteOrder.LITTLE_ENDIAN));
      var opened = new BoltFile(file, BoltMeta.newest(file));
      opened.walk(
          opened.page(opened.meta.root()),
          entry -> {
            if (entry.isBucket()) {
              opened.buckets.put(opened.text(entry), entry);
            }
          });
      return opened;
    } catch (IOException | RuntimeException failure) {
      file.close();
      throw failure;
    }
  }

  /** Receives the elements of a bucket. */
  @FunctionalInterface
  interface Visitor {
    void visit(BoltEntry entry) throws IOException;
  }

  private BoltPage page(long number) throws IOException {
    if (number < 2 || number >= meta.pages()) {
      throw file.damaged(
          0,
          "it refers to page %d, but has only pages 2 to %d".formatted(number, meta.pages() - 1));
    }
    pagesRead++;
    return BoltPage.of(file, meta, number);
  }

  boolean has(String bucket) {
    return buckets.containsKey(bucket);
  }

  /** Visits the elements of a bucket in key order. Does nothing if the bucket does not exist. */
  void forEach(String bucket, Visitor visitor) throws IOException {
    BoltEntry entry = buckets.get(bucket);
    if (entry == null) {
      return;
    }
    if (entry.valueBytes() < BUCKET_BYTES) {
      throw file.damaged(entry.valueAt(), "the bucket %s is truncated".formatted(bucket));
    }
    long root = file.signed64(entry.valueAt());
    // A small bucket has the root page number 0, and is stored inline in the value.
    walk(
        root == 0
            ? BoltPage.at(
                file, entry.valueAt() + BUCKET_BYTES, entry.valueAt() + entry.valueBytes())
            : page(root),
        visitor);
  }

  private void walk(BoltPage root, Visitor visitor) throws IOException {
    new Walk(visitor).visit(root, 0);
  }

  /**
   * One traversal of a tree. It checks that the keys are strictly ascending, and thereby detects a
   * damaged tree that refers to the same page twice.
   */
  private final class Walk {
    private final Visitor visitor;
    private Optional<byte[]> last = Optional.empty();

    private Walk(Visitor visitor) {
      this.visitor = visitor;
    }

    private void visit(BoltPage page, int depth) throws IOException {
      if (depth > MAX_DEPTH || (depth > 0 && page.count() == 0)) {
        throw file.damaged(
            page.at(), "a tree is deeper than %d pages or contains an empty page".formatted(depth));
      }
      for (int i = 0; i < page.count(); i++) {
        if (page.isBranch()) {
          visit(page(page.child(i)), depth + 1);
        } else {
          BoltEntry entry = page.entry(i);
          byte[] key = key(entry);
          if (last.isPresent() && Arrays.compareUnsigned(last.get(), key) >= 0) {
            throw file.damaged(entry.at(), "a key is not greater than the previous key");
          }
          last = Optional.of(key);
          visitor.visit(entry);
        }
      }
    }
  }

  /** Rereads the value of an element that was visited before, given its place in the file. */
  InputStream stream(long at, long bytes) {
    return file.stream(at, bytes);
  }

  /** Returns the element's key, decoded as UTF-8. */
  String text(BoltEntry entry) throws IOException {
    return new String(key(entry), UTF_8);
  }

  byte[] key(BoltEntry entry) throws IOException {
    return file.bytes(entry.keyAt(), entry.keyBytes());
  }

  InputStream value(BoltEntry entry) {
    return file.stream(entry.valueAt(), entry.valueBytes());
  }

  /** See {@link BoundsCheckedFile#damaged}. */
  IOException damaged(long at, String finding) {
    return file.damaged(at, finding);
  }

  /** Returns the size of all pages. The file may be longer. */
  long bytes() {
    return meta.pages() * meta.pageBytes();
  }

  long pages() {
    return meta.pages();
  }

  /** Returns how many pages have been read so far. */
  long pagesRead() {
    return pagesRead;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
