package sys.storage.harness.patience;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

  /** The instances share only the system's sockets, as separate processes do. */
  @Test
  void concurrentProcessesNeverGetTheSamePort() {
    List<FreePorts> processes = List.of(new FreePorts(), new FreePorts(), new FreePorts());

    assertThat(IntStream.range(0, 200).map(turn -> processes.get(turn % 3).find()))
        .doesNotHaveDuplicates();
  }
}
