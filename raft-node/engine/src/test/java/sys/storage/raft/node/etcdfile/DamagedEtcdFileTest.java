package sys.storage.raft.node.etcdfile;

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
import sys.storage.raft.node.snapshot.ProgressListener;

/** Whatever is wrong with a file, a sentence says what, where, and what to do. */
class DamagedEtcdFileTest {

  private static final int PAGE_BYTES = 4096;
  private static final int HASH_BYTES = 32;
  private static final int HEADER_BYTES = 16;
  private static final int BRANCH = 1;
  private static final int RANDOM_FILES = 500;

  private final Path directory;
  private final byte[] saved;

  DamagedEtcdFileTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.saved = Recorded.snapshot("3.6");
  }

  /** Without the hash, by which all but this would go unseen. */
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

  /** Where the only branch begins: below it are the pages with the keys. */
  private static int firstBranch(ByteBuffer pages) {
    return IntStream.range(2, pages.capacity() / PAGE_BYTES)
        .map(page -> page * PAGE_BYTES)
        .filter(at -> pages.getShort(at + 8) == BRANCH)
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

  /** Each transaction writes one of the first two pages. */
  @Test
  void oneOfTheFirstTwoPagesMayBeDamaged() throws IOException {
    for (int page = 0; page < 2; page++) {
      ByteBuffer pages = pages();
      pages.putLong(page * PAGE_BYTES + HEADER_BYTES + 16, 99);
      Path file = Files.write(directory.resolve("file"), bytes(pages));
      assertThat(read(file)).isEqualTo(Recorded.keys("3.6").getCount());
    }
    ByteBuffer pages = pages();
    pages.putLong(HEADER_BYTES + 16, 99).putLong(PAGE_BYTES + HEADER_BYTES + 16, 99);
    refusal(bytes(pages)).hasMessageContaining("neither of its first two pages");
  }

  @Test
  void pagesThatReferToEachOtherInACircleAreNoTree() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putLong(branch + HEADER_BYTES + 8, branch / PAGE_BYTES);
    refusal(bytes(pages)).hasMessageContaining("deeper than");

    // The second page below is the first once more.
    pages = pages();
    pages.putLong(branch + 2 * HEADER_BYTES + 8, pages.getLong(branch + HEADER_BYTES + 8));
    refusal(bytes(pages)).hasMessageContaining("not greater than the previous key");
  }

  @Test
  void aPageThatIsNotTheOneReferredToIsNamed() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putLong(branch + HEADER_BYTES + 8, 1_000_000);
    refusal(bytes(pages)).hasMessageContaining("refers to page 1000000");

    pages = pages();
    pages.putLong(branch, 3);
    refusal(bytes(pages))
        .hasMessageContaining("page %d says that it is page 3".formatted(branch / PAGE_BYTES));

    pages = pages();
    pages.putShort(branch + 8, (short) 7);
    refusal(bytes(pages)).hasMessageContaining("unknown type 7");
  }

  @Test
  void whatClaimsToBeLongerThanTheFileIsNotRead() throws IOException {
    ByteBuffer pages = pages();
    int branch = firstBranch(pages);
    pages.putInt(branch + 12, Integer.MAX_VALUE);
    refusal(bytes(pages)).hasMessageContaining("spans 2147483648 pages");
  }

  /**
   * Without a checksum a wrong value may go unseen; nothing else may come of it than a sentence.
   */
  @Test
  void randomDamageIsASentenceOrUnseen() throws IOException {
    for (int seed = 0; seed < RANDOM_FILES; seed++) {
      var random = new Random(seed);
      byte[] file = bytes(pages());
      for (int i = 1 + random.nextInt(3); i > 0; i--) {
        // The headers of pages are where most depends on each bit.
        int page = random.nextInt(file.length / PAGE_BYTES) * PAGE_BYTES;
        int at = random.nextBoolean() ? random.nextInt(PAGE_BYTES) : random.nextInt(80);
        file[page + at] = (byte) random.nextInt();
      }
      Path path = Files.write(directory.resolve("file"), file);
      try {
        assertThat(read(path)).as("seed %d", seed).isNotNegative();
      } catch (IOException refusal) {
        assertThat(refusal).as("seed %d", seed).hasMessageContaining(path.toString());
      } catch (RuntimeException | OutOfMemoryError fault) {
        throw new AssertionError("seed " + seed, fault);
      }
    }
  }
}
