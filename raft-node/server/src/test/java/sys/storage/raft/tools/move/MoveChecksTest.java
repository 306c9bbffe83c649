package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import sys.storage.harness.linearizability.history.History;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/** Shows, without an etcd, that the checks of {@link LiveMoveTest} can fail. */
class MoveChecksTest {
  private final EventLog log = new EventLog();

  private static Event put(String key, long created, long revision, long version) {
    var entry = KeyValue.newBuilder().setKey(bytes(key)).setVersion(version);
    return Event.newBuilder()
        .setKv(entry.setCreateRevision(created).setModRevision(revision))
        .build();
  }

  @Test
  void aWatchMayNeitherRepeatNorSkipARevision() {
    log.add(List.of(put("a", 2, 2, 1)));
    for (long revision : List.of(2L, 4L)) {
      assertThatThrownBy(() -> log.add(List.of(put("b", revision, revision, 1))))
          .hasMessageContaining("next revision");
    }
  }

  @Test
  void aWatchMayNotRepeatAnEventWithinARevision() {
    log.add(List.of(put("a", 2, 2, 1), put("a", 2, 2, 1)));
    assertThatThrownBy(log::verify).hasMessageContaining("cannot follow");
  }

  @Test
  void aWatchMayNotOmitAKeyThatAClientHasRead() {
    Event seen = put("a", 2, 2, 1);
    log.add(List.of(seen));
    log.expect("", 2, List.of(seen.getKv()));
    log.verify();
    log.expect("", 2, List.of(seen.getKv(), put("b", 2, 2, 1).getKv()));
    assertThatThrownBy(log::verify).hasMessageContaining("key: \"b\"");
  }

  @Test
  void halfATransactionIsNotLinearizable() {
    Map<String, String> both = Map.of("g/1", "v", "g/2", "v");
    var history = History.<GroupModel.Call, Map<String, String>>builder();
    history.invoke("alice", new GroupModel.PutEither("g/", "g/1", "absent", Map.of(), both), 1);
    history.ok("alice", Map.of(), 2);
    RecordedCalls.requireLinearizable(history.build());
    history.invoke("bob", new GroupModel.Read("g/"), 3);
    history.ok("bob", Map.of("g/1", "v"), 4);
    assertThatThrownBy(() -> RecordedCalls.requireLinearizable(history.build()))
        .hasMessageContaining("not linearizable");
  }
}
