package sys.storage.harness.scenarios.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static sys.storage.harness.scenarios.robustness.EventDroppingMember.DROPPED_REVISION;

import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.command.Key;

class EventDroppingMemberTest {

  /** CI does not run the robustness test, so this test notices when the product has moved on. */
  @Test
  void theDefectStillFitsTheProduct() {
    assertThatCode(EventDroppingMember::defective).doesNotThrowAnyException();
  }

  @Test
  void onlyOneRevisionIsDropped() {
    long dropped = DROPPED_REVISION - EtcdRangeReader.FIRST_REVISION;
    Stream<ChangeEvent> changes =
        LongStream.rangeClosed(dropped - 1, dropped + 1)
            .mapToObj(
                revision ->
                    new ChangeEvent.Deleted(Key.of(new byte[1]), revision, Optional.empty()));

    assertThat(EventDroppingMember.withoutDropped(changes))
        .map(ChangeEvent::revision)
        .containsExactly(dropped - 1, dropped + 1);
  }
}
