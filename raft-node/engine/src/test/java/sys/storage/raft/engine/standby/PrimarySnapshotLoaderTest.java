package sys.storage.raft.engine.standby;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

class PrimarySnapshotLoaderTest {

  private static final int TOTAL_BYTES = 5_000_000;

  private final List<Integer> parts = new ArrayList<>();
  private long nanos;

  @Test
  void theStatusHasBytesRateAndTimeLeft() throws Exception {
    PrimarySnapshotLoader loader = loaderAt(100_000);

    assertThat(loader.advance()).isTrue();

    assertThat(loader.progress()).endsWith("65.5 kB of 5.0 MB at 100.0 kB/s, 50 s left");
  }

  @ParameterizedTest
  @CsvSource({"125000, 65536", "100000000, 1048576"})
  void thePartsFitTheBandwidth(long bytesPerSecond, int largestPart) throws Exception {
    PrimarySnapshotLoader loader = loaderAt(bytesPerSecond);

    while (loader.advance()) {
      assertThat(parts.getLast()).isLessThanOrEqualTo(largestPart);
    }

    assertThat(parts).contains(largestPart);
    assertThat(parts.stream().mapToInt(Integer::intValue).sum()).isEqualTo(TOTAL_BYTES);
  }

  private PrimarySnapshotLoader loaderAt(long bytesPerSecond) {
    LocalClusterAccess cluster =
        Reflection.newProxy(
            LocalClusterAccess.class,
            (_, method, arguments) -> {
              if (method.getName().equals("execute")
                  && arguments[0] instanceof StandbyCommand.LoadPart part) {
                parts.add(part.bytes().length);
                nanos += part.bytes().length * 1_000_000_000L / bytesPerSecond;
              }
              return method.getName().equals("newId") ? new UUID(0, 1) : nanos;
            });
    var body = new ByteArrayInputStream(new byte[TOTAL_BYTES]);
    return new PrimarySnapshotLoader(
        cluster, new PrimaryClient.Snapshot(1, 1, 1, TOTAL_BYTES, body));
  }
}
