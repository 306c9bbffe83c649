package sys.storage.raft.engine.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdctlSnapshotFormatTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSnapshotOfAnyLengthKeepsItsMarkAndTheSizeThatEtcdctlExpects(boolean confirmed)
      throws IOException {
    for (int size = 100; size < 1_200; size++) {
      byte[] file =
          Bytes.concat(
              new byte[size], EtcdctlSnapshotFormat.filling(size, confirmed), new byte[32]);

      assertThat(file.length % 512).isEqualTo(32);
      assertThat(
              EtcdctlSnapshotFormat.isUnconfirmed(
                  file.length,
                  (at, length) -> Arrays.copyOfRange(file, (int) at, (int) at + length)))
          .isEqualTo(!confirmed);
    }
  }
}
