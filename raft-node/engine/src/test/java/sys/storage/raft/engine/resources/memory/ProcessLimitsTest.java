package sys.storage.raft.engine.resources.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProcessLimitsTest {

  /** The JVM reports 58 MiB for a heap of 64m, and 234 for the default. */
  @ParameterizedTest
  @CsvSource({"16, 8", "58, 38", "117, 104", "234, 234", "1024, 1024"})
  void onlyAHeapBelowTheDefaultSetsRoomAsideForTheProgram(long heap, long divided) {
    assertThat(ProcessLimits.dividedHeap(heap << 20) >> 20).isEqualTo(divided);
  }
}
