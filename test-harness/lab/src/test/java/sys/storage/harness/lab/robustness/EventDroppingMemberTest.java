package sys.storage.harness.lab.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static sys.storage.harness.lab.robustness.EventDroppingMember.DROPPED_REVISION;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.WatchResponse;

class EventDroppingMemberTest {

  /** CI does not run the robustness test, so this test notices when the product has moved on. */
  @Test
  void theDefectStillFitsTheProduct() {
    assertThatCode(EventDroppingMember::defective).doesNotThrowAnyException();
  }

  @Test
  void onlyOneRevisionIsDropped() {
    var response = WatchResponse.newBuilder();
    LongStream.rangeClosed(DROPPED_REVISION - 1, DROPPED_REVISION + 1)
        .mapToObj(it -> Event.newBuilder().setKv(KeyValue.newBuilder().setModRevision(it)).build())
        .forEach(event -> EventDroppingMember.addUnlessDropped(response, event));

    assertThat(response.getEventsList())
        .map(event -> event.getKv().getModRevision())
        .containsExactly(DROPPED_REVISION - 1, DROPPED_REVISION + 1);
  }
}
