package sys.storage.raft.engine.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.engine.storage.directory.QuotaAwareDisk;

class SegmentPreallocatorTest {

  private static final Path DIRECTORY = Path.of("/log");
  private static final int SEGMENT_BYTES = 4 << 10;

  private final MemoryDisk disk = new MemoryDisk();

  /** A supply whose first writes fail, although the volume reports free space. */
  private SegmentPreallocator failing(int writes, String message) {
    disk.createDirectories(DIRECTORY);
    var left = new AtomicInteger(writes);
    disk.setFault(call -> {
      if (call.name().equals("write") && left.getAndDecrement() > 0) {
        throw new IOException(message);
      }
    });
    return new SegmentPreallocator(disk, DIRECTORY, SEGMENT_BYTES, Runnable::run);
  }

  /** A snapshot that does not fit fills the volume, and is deleted a moment later. */
  @Test
  void aVolumeThatWasFullOnlyForAMomentDoesNotStopTheLog() throws IOException {
    var _ = failing(1, "No space left on device").take(1, SEGMENT_BYTES);

    assertThat(disk.content(DIRECTORY.resolve(Segment.name(1)))).hasSize(SEGMENT_BYTES);
  }

  @Test
  void aVolumeThatKeepsRefusingDespiteFreeSpaceStopsTheLog() {
    SegmentPreallocator supply = failing(Integer.MAX_VALUE, "No space left on device");

    assertThatThrownBy(() -> supply.take(1, SEGMENT_BYTES)).hasMessageContaining("No space left");
  }

  @ParameterizedTest
  @ValueSource(strings = {"No space left on device", "Disk quota exceeded", "Quota exceeded"})
  void theLogWaitsForAsLongAsAQuotaRefuses(String error) throws IOException {
    var _ = failing(6, error);
    var _ =
        new SegmentPreallocator(
                new QuotaAwareDisk(disk, Path.of("/")), DIRECTORY, SEGMENT_BYTES, Runnable::run)
            .take(1, SEGMENT_BYTES);

    assertThat(disk.content(DIRECTORY.resolve(Segment.name(1)))).hasSize(SEGMENT_BYTES);
  }

  @Test
  void anyOtherErrorStopsTheLogAtOnce() {
    SegmentPreallocator supply = failing(1, "Input/output error");

    assertThatThrownBy(() -> supply.take(1, SEGMENT_BYTES)).hasMessage("Input/output error");
  }
}
