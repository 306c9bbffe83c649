package sys.storage.raft.engine.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThrottledOutputTest {

  private static final int MEBIBYTE = 1 << 20;

  @Test
  void anUrgentSnapshotIsWrittenWithoutWaiting() throws IOException {
    var clockReads = new AtomicInteger();
    var urgent = new AtomicBoolean();
    var file = new ByteArrayOutputStream();
    var out =
        new ThrottledOutput(
            file, new TransferThrottle(1_000, () -> clockReads.incrementAndGet()), urgent::get);
    int atStart = clockReads.get();

    out.write(new byte[MEBIBYTE]);
    int afterPacedWrite = clockReads.get();
    urgent.set(true);
    out.write(new byte[MEBIBYTE]);
    out.write(7);

    assertThat(afterPacedWrite).isGreaterThan(atStart);
    assertThat(clockReads).hasValue(afterPacedWrite);
    assertThat(file.toByteArray()).hasSize(2 * MEBIBYTE + 1).endsWith(7);
  }
}
