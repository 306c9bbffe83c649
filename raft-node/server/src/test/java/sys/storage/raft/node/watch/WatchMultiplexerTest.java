package sys.storage.raft.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.state.HistoryLimits;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.ReplicatedSettings;
import sys.storage.raft.node.state.command.EtcdCommand;

/** Watches of one stream whose client reads slowly. */
class WatchMultiplexerTest {

  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final int KEPT_REVISIONS = 3;

  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final Answers answers = new Answers();
  private final WatchMultiplexer watches = new WatchMultiplexer(state, answers, 100);

  private static final class Answers implements WatchResponseSink {

    private final List<WatchResponse> all = new ArrayList<>();

    private List<WatchResponse> of(long id) {
      return all.stream().filter(it -> it.getWatchId() == id && !it.getCreated()).toList();
    }

    @Override
    public void awaitReady() {}

    @Override
    public void send(WatchResponse response) {
      all.add(response);
    }

    @Override
    public boolean isGone() {
      return false;
    }

    @Override
    public ResponseHeader header(long etcdRevision) {
      return ResponseHeader.newBuilder().setRevision(etcdRevision).build();
    }

    @Override
    public Optional<String> refusal(ByteString key, ByteString rangeEnd) {
      return Optional.empty();
    }
  }

  @BeforeEach
  void keepLittle() {
    var history = new HistoryLimits(KEPT_REVISIONS, 1 << 20);
    execute(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(ReplicatedSettings.LEVEL, history).encode());
  }

  @AfterEach
  void close() {
    state.close();
  }

  private void execute(Entry.Kind kind, byte[] payload) {
    long index = state.appliedIndex() + 1;
    var unused = state.apply(List.of(Entry.create(index, 1, index, kind, payload)));
  }

  private void put(int times) {
    for (int i = 0; i < times; i++) {
      execute(
          Entry.Kind.COMMAND,
          EtcdCommand.encode(
              EtcdCommand.Kind.PUT, PutRequest.newBuilder().setKey(KEY).setValue(KEY).build()));
    }
  }

  private void watch(long id) throws InterruptedException {
    watches.take(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setWatchId(id))
            .build());
  }

  @Test
  void onlyTheWatchWhosePastIsForgottenEnds() throws InterruptedException {
    watch(1);
    put(10);
    watch(2);
    put(1);
    watches.follow();

    // The empty store is revision 1: the newest is 12, and three before it are kept.
    assertThat(answers.of(1)).extracting(WatchResponse::getCompactRevision).containsExactly(9L);
    assertThat(answers.of(2))
        .flatExtracting(WatchResponse::getEventsList)
        .extracting(event -> event.getKv().getModRevision())
        .containsExactly(12L);
  }

  @Test
  void aWatchFromTheEmptyStoreEndsOnceRevisionTwoIsTheOldest() throws InterruptedException {
    put(KEPT_REVISIONS + 1);

    watches.take(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(KEY).setWatchId(1).setStartRevision(1))
            .build());

    assertThat(answers.of(1)).extracting(WatchResponse::getCompactRevision).containsExactly(2L);
  }

  @Test
  void anEventAtTheCompactedRevisionHasNoPreviousValue() throws InterruptedException {
    put(KEPT_REVISIONS + 2);

    watches.take(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(KEY)
                    .setWatchId(1)
                    .setStartRevision(3)
                    .setPrevKv(true))
            .build());
    watches.follow();

    assertThat(answers.of(1))
        .flatExtracting(WatchResponse::getEventsList)
        .extracting(event -> event.hasPrevKv())
        .containsExactly(false, true, true, true);
  }
}
