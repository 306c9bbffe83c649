package sys.storage.raft.engine.store.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** Watches of one stream whose client reads slowly. */
class WatchMultiplexerTest {

  private static final ByteString KEY = ByteString.copyFromUtf8("k");
  private static final int KEPT_REVISIONS = 3;

  private static final int PIECE_BYTES = 100;

  /** The history that is kept only for watches. */
  private static final int SURPLUS_BYTES = 4 << 20;

  /** More than the history holds. */
  private static final int LARGE_BYTES = 1_200_000;

  private final KeyValueState state =
      new KeyValueState(
          HistoryLimits.DEFAULTS,
          StandbyStorage.inMemory(_ -> {}),
          new HistoryPins.Limits(SURPLUS_BYTES, Long.MAX_VALUE),
          HistoryRetention.NONE);
  private static final Holder CLIENT = Holder.ofUser("shop");
  private final MemoryAccount account = TestAccounts.ordinary();
  private final LargeRevisions largeRevisions = new LargeRevisions(state, account, PIECE_BYTES);
  private final Answers answers = new Answers();
  private final AtomicInteger wakes = new AtomicInteger();
  private final WatchMultiplexer watches =
      new WatchMultiplexer(
          state, answers, largeRevisions, account.newReservation(CLIENT), wakes::incrementAndGet);

  @FunctionalInterface
  private interface Step {
    void run() throws InterruptedException;
  }

  private static final class Answers implements WatchResponseSink {

    private final List<WatchResponse> all = new ArrayList<>();

    /** Runs while the stream waits for this client. */
    private Step meanwhile = () -> {};

    private List<WatchResponse> of(long id) {
      return all.stream().filter(it -> it.getWatchId() == id && !it.getCreated()).toList();
    }

    @Override
    public void awaitReady() throws InterruptedException {
      meanwhile.run();
    }

    @Override
    public boolean isReady() {
      return false;
    }

    @Override
    public void send(WatchResponse head, Payload events) {
      try {
        all.add(head.toBuilder().mergeFrom(events.input()).build());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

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
        new ReplicatedSettings(FeatureLevel.REPLICATED_SETTINGS.number(), history).encode());
  }

  @AfterEach
  void close() {
    state.close();
  }

  private void execute(Entry.Kind kind, byte[] payload) {
    long index = state.appliedIndex() + 1;
    var _ = state.apply(List.of(Entry.create(index, 1, index, kind, payload)));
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

  private void put(String key, int valueBytes) {
    var put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(new byte[valueBytes]));
    execute(Entry.Kind.COMMAND, EtcdCommand.encode(EtcdCommand.Kind.PUT, put.build()));
  }

  private static WatchRequest ofPrefix(UnaryOperator<WatchCreateRequest.Builder> options) {
    var create =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("p"))
            .setRangeEnd(ByteString.copyFromUtf8("q"));
    return WatchRequest.newBuilder().setCreateRequest(options.apply(create)).build();
  }

  private void deletePrefix() {
    var deletion =
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("p"))
            .setRangeEnd(ByteString.copyFromUtf8("q"));
    execute(
        Entry.Kind.COMMAND, EtcdCommand.encode(EtcdCommand.Kind.DELETE_RANGE, deletion.build()));
  }

  private MemoryPool.Reservation fillConnections() {
    MemoryPool.Reservation all = account.newReservation(Share.CONNECTIONS);
    all.setTo(account.pool(Share.CONNECTIONS).limitBytes());
    return all;
  }

  @Test
  void aFullMemberEndsAStreamOnlyIfTheStreamHasNoWatches() throws InterruptedException {
    try (var _ = fillConnections()) {
      assertThatThrownBy(() -> watch(1)).isInstanceOf(MemoryExhaustedException.class);
    }
    watch(1);
    try (var _ = fillConnections()) {
      watch(2);
    }
    assertThat(answers.all.getLast().getCancelReason())
        .contains("too many requests", "user shop holds");
    assertThat(watches.count()).isEqualTo(1);
  }

  @Test
  void aDeletionThatExceedsTheHistoryCancelsNoWatch() throws InterruptedException {
    int keys = 1_200;
    IntStream.range(0, keys).forEach(i -> put("p" + i, LARGE_BYTES / keys));
    watch(1);
    watches.take(ofPrefix(it -> it.setWatchId(2).setPrevKv(true)));
    watches.take(ofPrefix(it -> it.setWatchId(3).setFragment(true)));
    put(1);
    deletePrefix();
    put(KEPT_REVISIONS + 1);
    watches.follow();

    assertThat(answers.all).noneMatch(WatchResponse::getCanceled);
    assertThat(answers.of(1))
        .flatExtracting(WatchResponse::getEventsList)
        .hasSize(KEPT_REVISIONS + 2);
    assertThat(answers.of(2)).singleElement().returns(keys, WatchResponse::getEventsCount);
    assertThat(answers.of(2).getFirst().getEventsList()).allMatch(event -> event.hasPrevKv());
    assertThat(answers.of(3)).flatExtracting(WatchResponse::getEventsList).hasSize(keys);
    assertThat(answers.of(3))
        .filteredOn(it -> !it.getFragment())
        .containsExactly(answers.of(3).getLast());
    watches.close();
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  @Test
  void streamsThatSendTheSameLargeEventShareItsBytes() throws InterruptedException {
    var otherAnswers = new Answers();
    var other =
        new WatchMultiplexer(
            state, otherAnswers, largeRevisions, account.newReservation(CLIENT), () -> {});
    watches.take(ofPrefix(it -> it.setWatchId(1)));
    other.take(ofPrefix(it -> it.setWatchId(1)));
    put("p", LARGE_BYTES);
    var held = new ArrayList<Long>();
    otherAnswers.meanwhile = () -> held.add(account.pool(Share.BUFFERS).usage().usedBytes());
    answers.meanwhile =
        () -> {
          if (!answers.of(1).isEmpty()) {
            other.follow();
          }
        };
    watches.follow();

    assertThat(otherAnswers.of(1)).hasSize(1).isEqualTo(answers.of(1));
    assertThat(held.getLast()).isGreaterThan(LARGE_BYTES).isEqualTo(held.getFirst());
  }

  /** The streams read the same changes with and without previous values, at different times. */
  @Test
  void everyWatchGetsEachEventOnceWhileWritesArriveDuringWaits() throws InterruptedException {
    var random = new Random(1);
    var sizes = new ArrayList<Integer>();
    Step write =
        () -> {
          sizes.add(random.nextInt(1, 30));
          put("p", sizes.getLast());
        };
    var otherAnswers = new Answers();
    var other =
        new WatchMultiplexer(
            state, otherAnswers, largeRevisions, account.newReservation(CLIENT), () -> {});
    other.take(ofPrefix(it -> it.setWatchId(1)));
    watches.take(ofPrefix(it -> it.setWatchId(1)));
    watches.take(ofPrefix(it -> it.setWatchId(2).setPrevKv(true)));
    answers.meanwhile =
        () -> {
          if (random.nextInt(4) == 0) {
            write.run();
          }
        };

    while (sizes.size() < 2_000) {
      write.run();
      (random.nextBoolean() ? watches : other).follow();
    }
    watches.follow();
    other.follow();

    for (var responses : List.of(otherAnswers.of(1), answers.of(1), answers.of(2))) {
      assertThat(responses)
          .flatExtracting(WatchResponse::getEventsList)
          .extracting(event -> event.getKv().getValue().size())
          .isEqualTo(sizes);
    }
    sizes.addFirst(0);
    sizes.removeLast();
    assertThat(answers.of(2))
        .flatExtracting(WatchResponse::getEventsList)
        .extracting(event -> event.getPrevKv().getValue().size())
        .isEqualTo(sizes);
  }

  @Test
  void watchesEndIfTheirBatchIsLostDuringAWait() throws InterruptedException {
    watch(1);
    watch(2);
    put(1);
    answers.meanwhile =
        () -> {
          if (!answers.of(1).isEmpty()) {
            answers.meanwhile = () -> {};
            IntStream.range(0, 10).forEach(_ -> put("large", LARGE_BYTES));
          }
        };
    watches.follow();

    assertThat(answers.of(1)).extracting(WatchResponse::getCanceled).containsExactly(false, true);
    assertThat(answers.of(2)).extracting(WatchResponse::getCanceled).containsExactly(true);
    assertThat(answers.of(2).getFirst().getHeader())
        .as("the second watch ends before the stream reads another batch")
        .isEqualTo(answers.of(1).getFirst().getHeader());
  }

  @Test
  void aNewWatchCannotStartInHistoryThatIsKeptForAnother() throws InterruptedException {
    watch(1);
    put(10);
    watches.take(ofPrefix(it -> it.setWatchId(2).setStartRevision(3)));

    assertThat(answers.of(2)).extracting(WatchResponse::getCompactRevision).containsExactly(8L);
  }

  @Test
  void anIdleStreamIsWokenOnlyForItsKeysAndNeverFallsBehind() throws InterruptedException {
    watch(1);
    watches.follow();

    IntStream.range(0, 10).forEach(_ -> put("large", LARGE_BYTES));
    assertThat(wakes).hasValue(0);
    put(1);
    assertThat(wakes).hasValue(1);
    watches.follow();

    assertThat(answers.of(1)).singleElement().returns(1, WatchResponse::getEventsCount);
  }

  @Test
  void onlyTheWatchThatFallsTooFarBehindEnds() throws InterruptedException {
    watch(1);
    for (int i = 0; i < 10; i++) {
      put("large", LARGE_BYTES);
    }
    watch(2);
    put(1);
    watches.follow();

    // The empty store is revision 1, and the history has room only for the last, small change.
    assertThat(answers.of(1)).extracting(WatchResponse::getCompactRevision).containsExactly(12L);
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

  @Test
  void aWatchFromANegativeRevisionIsRefused() throws InterruptedException {
    put(1);

    watches.take(ofPrefix(create -> create.setStartRevision(-1)));

    assertThat(watches.count()).isZero();
    assertThat(answers.all)
        .singleElement()
        .returns(true, WatchResponse::getCreated)
        .returns(true, WatchResponse::getCanceled)
        .returns(-1L, WatchResponse::getWatchId)
        .returns(
            "etcdserver: mvcc: required revision has been compacted",
            WatchResponse::getCancelReason);
  }
}
