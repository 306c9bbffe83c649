package sys.storage.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiscardTest {
  private static final int BYTES = 3 * SpaceReclaimer.STEP_BYTES;

  private final List<Runnable> background = new ArrayList<>();
  private final SpaceReclaimer reclaimer = new SpaceReclaimer(background::add);
  private final Disk disk = new LocalDisk(_ -> {}, reclaimer);
  private final Path file;

  DiscardTest(@TempDir Path directory) throws IOException {
    file = directory.resolve("file");
    try (DiskFile created = disk.create(file)) {
      created.write(ByteBuffer.allocate(1), BYTES - 1);
    }
  }

  @Test
  void theNameGoesAtOnceAndTheBlocksLater() throws IOException {
    try (FileChannel observer = FileChannel.open(file)) {
      disk.discard(file, true);
      assertThat(file).doesNotExist();
      assertThat(reclaimer.pendingBytes()).isEqualTo(BYTES);

      background.forEach(Runnable::run);
      assertThat(observer.size()).isEqualTo(SpaceReclaimer.STEP_BYTES);
      assertThat(reclaimer.pendingBytes()).isZero();
    }
  }

  @Test
  void withoutAThreadTheBlocksGoAtOnce() throws IOException {
    var refused =
        new SpaceReclaimer(_ -> {
          throw new OutOfMemoryError("unable to create native thread");
        });
    new LocalDisk(_ -> {}, refused).discard(file, true);
    assertThat(file).doesNotExist();
    assertThat(refused.pendingBytes()).isZero();
  }

  @Test
  void aReaderKeepsTheWholeFile() throws IOException {
    try (DiskFile reader = disk.open(file)) {
      DiskFile closedTwice = disk.open(file);
      closedTwice.close();
      closedTwice.close();
      disk.discard(file, true);
      background.forEach(Runnable::run);
      assertThat(reader.size()).isEqualTo(BYTES);
    }
  }

  @Test
  void anotherNameKeepsTheWholeFile() throws IOException {
    disk.discard(Files.createSymbolicLink(file.resolveSibling("symbolic"), file), true);
    disk.discard(Files.createLink(file.resolveSibling("hard"), file), true);
    background.forEach(Runnable::run);
    assertThat(file).hasSize(BYTES);
  }

  @Test
  void aFileIsNotTruncatedUnlessItsDeletionIsDurable() {
    var failing =
        new LocalDisk(
            _ -> {
              throw new IOException("Input/output error");
            },
            reclaimer);
    assertThatThrownBy(() -> failing.discard(file, true)).hasMessage("Input/output error");
    assertThat(background).isEmpty();
  }

  @Test
  void aFullVolumeGetsTheSpaceAtOnce() throws IOException {
    Path device = Path.of("/dev/full");
    assumeTrue(Files.isWritable(device));
    disk.discard(file, true);
    try (DiskFile full = disk.open(device)) {
      assertThatThrownBy(() -> full.write(ByteBuffer.allocate(1), 0))
          .hasMessageContaining("No space");
    }
    assertThat(reclaimer.pendingBytes()).isZero();
  }
}
