package sys.storage.raft.engine.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/** The error for a damaged etcd snapshot says what is wrong, where, and what to do. */
class DamagedEtcdFileTest {

  private static final int PAGE_BYTES = 4096;
  private static final int HASH_BYTES = 32;
  private static final int HEADER_BYTES = 16;
  private static final int BRANCH = 1;
  private static final int RANDOM_FILES = 500;

  // Offsets from the start of a bbolt page. The page's own number is at offset 0.
  private static final int TYPE_AT = 8;
  private static final int OVERFLOW_AT = 12;
  private static final int META_ROOT_AT = HEADER_BYTES + 16;
  private static final int FIRST_CHILD_AT = HEADER_BYTES + 8;
  private static final int SECOND_CHILD_AT = FIRST_CHILD_AT + 16;
  private static final int META_END = HEADER_BYTES + 64;

  private final Path directory;
  private final byte[] saved;

  DamagedEtcdFileTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.saved = Recorded.snapshot("3.6");
  }

  /** The snapshot without its final checksum, which would catch damage before any other check. */
  private ByteBuffer pages() {
    return ByteBuffer.wrap(Arrays.copyOf(saved, saved.length - HASH_BYTES))
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] bytes(ByteBuffer pages) {
    var bytes = new byte[pages.capacity()];
    pages.get(0, bytes);
    return bytes;
  }

  private AbstractThrowableAssert<?, ? extends Throwable> refusal(byte[] file) throws IOException {
    Path path = Files.write(directory.resolve("file"), file);
    return assertThatThrownBy(() -> read(path))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(path.toString());
  }

  private static long read(Path path) throws IOException {
    try (EtcdFile file = EtcdFile.open(path, ProgressListener.UNSEEN)) {
      long[] keys = new long[1];
      file.state().keys().forEach(_ -> keys[0]++);
      return keys[0];
    }
  }

  /** The offset of the only branch page, whose children hold the keys. */
  private static int firstBranch(ByteBuffer pages) {
    return IntStream.range(2, pages.capacity() / PAGE_BYTES)
        .map(page -> page * PAGE_BYTES)
        .filter(at -> pages.getShort(at + TYPE_AT) == BRANCH)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aFlippedBitIsSeenByTheChecksum() throws IOException {
    saved[saved.length / 2] ^= 4;
    refusal(saved)
        .hasMessageContaining("damaged at byte " + (saved.length - HASH_BYTES) + ": the checksum")
        .hasMessageContaining("etcdctl snapshot save FILE");
  }

  @Test
  void aFileThatWasCutOffSaysWhereItEnds() throws IOException {
    refusal(Arrays.copyOf(saved, saved.length - 1)).hasMessageContaining("it ends within a page");
    refusal(Arrays.copyOf(saved, 10 * PAGE_BYTES))
        .hasMessageContaining("damaged at byte 40960: the file ends there");
  }

  /** These are the meta pages. bbolt writes them in turn, so that one survives a crash. */
  @Test
  void oneOfTheFirstTwoPagesMayBeDamaged() throws IOException {
    for (int page = 0; page < 2; page++) {
      ByteBuffer pages = pages();
      pages.putLong(page * PAGE_BYTES + META_ROOT_AT, 99);
      Path file = Files.write(directory.resolve("file"), bytes(pages));
      assertThat(read(file)).isEqualTo(Recorded.keys("3.6").getCount());
    }
    ByteBuffer pages = pages();
    pages.putLong(META_ROOT_AT, 99).putLong(PAGE_BYTES + META_ROOT_AT, 99);
    refusal(bytes(pages)).hasMessageContaining("neither of its first two pages");
  }

  @Test
  void aCycleOrARepeatedPageIsRefused() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putLong(branch + FIRST_CHILD_AT, branch / PAGE_BYTES);
    refusal(bytes(pages)).hasMessageContaining("deeper than");

    // The branch lists its first child twice.
    pages = pages();
    pages.putLong(branch + SECOND_CHILD_AT, pages.getLong(branch + FIRST_CHILD_AT));
    refusal(bytes(pages)).hasMessageContaining("not greater than the previous key");
  }

  @Test
  void theErrorNamesAWrongPageNumberOrType() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putLong(branch + FIRST_CHILD_AT, 1_000_000);
    refusal(bytes(pages)).hasMessageContaining("refers to page 1000000");

    pages = pages();
    pages.putLong(branch, 3);
    refusal(bytes(pages))
        .hasMessageContaining("page %d says that it is page 3".formatted(branch / PAGE_BYTES));

    pages = pages();
    pages.putShort(branch + TYPE_AT, (short) 7);
    refusal(bytes(pages)).hasMessageContaining("unknown type 7");
  }

  @Test
  void aPageThatClaimsToBeLongerThanTheFileIsRefused() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putInt(branch + OVERFLOW_AT, Integer.MAX_VALUE);
    refusal(bytes(pages)).hasMessageContaining("spans 2147483648 pages");
  }

  /**
   * Without the checksum, damage to a value or to unused space goes unnoticed. Any other damage
   * must cause an error that names the file, and never a crash.
   */
  @Test
  void randomDamageNeverCrashesTheReader() throws IOException {
    int refused = 0;
    for (int seed = 0; seed < RANDOM_FILES; seed++) {
      var random = new Random(seed);
      byte[] file = bytes(pages());
      for (int i = 1 + random.nextInt(3); i > 0; i--) {
        // Half of the damage hits the start of a page, which describes its structure.
        int page = random.nextInt(file.length / PAGE_BYTES) * PAGE_BYTES;
        int at = random.nextBoolean() ? random.nextInt(PAGE_BYTES) : random.nextInt(META_END);
        file[page + at] = (byte) random.nextInt();
      }
      Path path = Files.write(directory.resolve("file"), file);
      try {
        read(path);
      } catch (IOException refusal) {
        refused++;
        assertThat(refusal).as("seed %d", seed).hasMessageContaining(path.toString());
      } catch (RuntimeException | OutOfMemoryError fault) {
        throw new AssertionError("seed " + seed, fault);
      }
    }
    // If all files or none were refused, the damage would not have tested the page checks.
    assertThat(refused).as("refused files").isStrictlyBetween(0, RANDOM_FILES);
  }
}
