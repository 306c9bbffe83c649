package sys.storage.raft.engine.state.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/** Compares counts and pages with a model that keeps the set of live keys of every revision. */
@Tag("long")
final class KeyCountTest {

  private static final int KEYS = 6_000;
  private static final HistoryLimits LONG_HISTORY = new HistoryLimits(1_000_000, 1 << 30);

  private final MemoryAccount account = TestAccounts.ordinary();
  private final ResponseBuilder responses = new ResponseBuilder(account, account::newReservation);

  /** The keys with the numbers from {@code from} to {@code to}, which is exclusive. */
  private record Question(int from, int to, int limit, boolean countOnly) {

    static Question draw(Random random) {
      int from = random.nextInt(KEYS);
      int to = from + random.nextInt(-1, 2 << random.nextInt(15));
      return new Question(
          from,
          random.nextInt(9) == 0 ? from / 2 : Math.max(0, to),
          1 + random.nextInt(1 << random.nextInt(11)),
          random.nextBoolean());
    }

    RangeRequest at(long etcdRevision) {
      ByteString end = to > 2 * KEYS ? ByteString.copyFrom(new byte[1]) : key(to);
      return RangeRequest.newBuilder()
          .setKey(key(from))
          .setRangeEnd(to == from + 1 ? ByteString.EMPTY : end)
          .setLimit(limit)
          .setCountOnly(countOnly)
          .setRevision(etcdRevision)
          .build();
    }

    void check(RangeResponse response, BitSet live) {
      int[] keys = live.stream().filter(number -> from <= number && number < to).toArray();
      assertThat(response.getCount()).as("count of %s", this).isEqualTo(keys.length);
      assertThat(response.getMore())
          .as("more of %s", this)
          .isEqualTo(!countOnly && keys.length > limit);
      assertThat(response.getKvsList().stream().map(it -> it.getKey()).toList())
          .isEqualTo(
              Arrays.stream(keys)
                  .limit(countOnly ? 0 : limit)
                  .mapToObj(KeyCountTest::key)
                  .toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "5, 0", "120, 0", "1000, 0", "10, 12000000"})
  void everyWayToCountAgreesWithTheModel(int historyRevisions, int retainedBytes) throws Exception {
    Random random = new Random(TestSeed.ofCase(historyRevisions));
    var limits = new HistoryLimits(historyRevisions, 1 << 30);
    try (var driver = driver(limits, retainedBytes)) {
      KeyValueState state = driver.state;
      var live = new BitSet();
      var model = new HashMap<>(Map.of(0L, new BitSet()));
      boolean readRetained = false;
      for (int step = 1; step <= 400; step++) {
        long past = random.nextLong(state.oldestRevision(), state.revision() + 1);
        BitSet then = Objects.requireNonNull(model.get(past));
        Question question = Question.draw(random);
        RangeRequest request = question.at(EtcdRevisions.toEtcd(past));
        question.check(read(state, request), then);
        question.check(readInParts(state, request), then);
        question.check(readInTxn(state, request), then);

        // A command cannot read the history that a member retains beyond the replicated limits.
        long recent = Math.max(past, state.revision() - historyRevisions);
        readRetained |= past < recent;
        RequestOp earlier = range(question.at(EtcdRevisions.toEtcd(recent)));
        TxnResponse written =
            write(state, List.of(change(random, live), earlier, range(question.at(0))));
        question.check(
            written.getResponses(1).getResponseRange(), Objects.requireNonNull(model.get(recent)));
        question.check(written.getResponses(2).getResponseRange(), live);
        model.put(state.revision(), (BitSet) live.clone());

        if (step % 170 == 0) {
          state.restore(StateDriver.input(SnapshotMetadata.NONE, driver.snapshot()));
        } else if (step % 250 == 0) {
          var _ =
              apply(
                  state,
                  EtcdCommand.Kind.COMPACT,
                  CompactionRequest.newBuilder().setRevision(past).build());
        }
      }
      assertThat(readRetained).isEqualTo(retainedBytes > 0);
    }
  }

  /** Each visited key is copied to the heap, so allocation measures work on a busy machine too. */
  @Test
  void aPageCostsAboutTheSameWithTenTimesTheKeysAndTheHistory() throws Exception {
    long few = bytesAllocatedByPages(20_000);

    assertThat(bytesAllocatedByPages(200_000)).isLessThan(2 * few);
  }

  /** A queue or a lock leaves a tombstone for each use, for as long as the history reaches. */
  @Test
  void aPageCostsAboutTheSameAmongTenTimesTheDeletedKeys() throws Exception {
    long few = bytesAllocatedAmongDeletedKeys(5_000);

    assertThat(bytesAllocatedAmongDeletedKeys(50_000)).isLessThan(2 * few);
  }

  private long bytesAllocatedAmongDeletedKeys(int keys) throws Exception {
    try (var driver = driver(LONG_HISTORY, 0)) {
      for (int first = 0; first < keys; first += 100) {
        var _ =
            write(
                driver.state,
                IntStream.range(first, first + 100).mapToObj(it -> put(it, 0)).toList());
      }
      var _ = write(driver.state, List.of(delete(0, keys / 2), delete(keys / 2 + 1, keys)));
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      var allocated = new ArrayList<Long>();
      for (int i = 0; i < 3; i++) {
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(read(driver.state, new Question(0, keys, 500, false).at(0)).getKvsCount())
            .isOne();
        allocated.add(threads.getCurrentThreadAllocatedBytes() - before);
      }
      return Collections.min(allocated);
    }
  }

  private long bytesAllocatedByPages(int keys) throws Exception {
    try (var driver = driver(LONG_HISTORY, 0)) {
      for (int first = 0; first < keys; first += 100) {
        var _ =
            write(
                driver.state,
                IntStream.range(first, first + 100).mapToObj(it -> put(it, 0)).toList());
      }
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
      var allocated = new ArrayList<Long>();
      for (int revision = 10; revision <= 100; revision += 10) {
        RangeRequest page =
            new Question(revision, keys, 500, false).at(EtcdRevisions.toEtcd(revision));
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(read(driver.state, page).getCount()).isEqualTo(99L * revision);
        allocated.add(threads.getCurrentThreadAllocatedBytes() - before);
      }
      return Collections.min(allocated);
    }
  }

  private static StateDriver driver(HistoryLimits limits, int retainedBytes) {
    var retention =
        retainedBytes == 0
            ? HistoryRetention.NONE
            : new HistoryRetention(Duration.ofHours(1), retainedBytes, 1 << 30);
    var driver = new StateDriver(limits, HistoryPins.Limits.DEFAULTS, retention);
    driver.goOnBy(new ReplicatedSettings(FeatureLevel.HIGHEST, limits));
    return driver;
  }

  /** Draws a range deletion or many puts, and applies them to the model. */
  private static RequestOp change(Random random, BitSet live) {
    int from = random.nextInt(KEYS);
    if (random.nextInt(5) == 0) {
      int to = from + random.nextInt(1 << random.nextInt(5, 14));
      live.clear(from, to);
      return delete(from, to);
    }
    var puts = TxnRequest.newBuilder();
    int stride = 1 << random.nextInt(6);
    for (int i = random.nextInt(128); i >= 0; i--) {
      int number = (from + i * stride) % KEYS;
      live.set(number);
      puts.addSuccess(put(number, random.nextInt(300) == 0 ? 200_000 : random.nextInt(3)));
    }
    return RequestOp.newBuilder().setRequestTxn(puts).build();
  }

  private static ByteString key(int number) {
    return ByteString.copyFrom(Ints.toByteArray(number));
  }

  private static RequestOp put(int number, int valueBytes) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder()
                .setKey(key(number))
                .setValue(ByteString.copyFrom(new byte[valueBytes])))
        .build();
  }

  private static RequestOp delete(int from, int to) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(key(from)).setRangeEnd(key(to)))
        .build();
  }

  private static RequestOp range(RangeRequest request) {
    return RequestOp.newBuilder().setRequestRange(request).build();
  }

  private static byte[] apply(KeyValueState state, EtcdCommand.Kind kind, MessageLite request) {
    long index = state.appliedIndex() + 1;
    var entry =
        Entry.create(index, 1, index, Entry.Kind.COMMAND, EtcdCommand.encode(kind, request));
    return state.apply(List.of(entry)).getFirst().reply();
  }

  private static TxnResponse write(KeyValueState state, List<RequestOp> operations)
      throws Exception {
    byte[] reply =
        apply(
            state, EtcdCommand.Kind.TXN, TxnRequest.newBuilder().addAllSuccess(operations).build());
    int at = EtcdCommand.responseAt(reply);
    return TxnResponse.parser().parseFrom(reply, at, reply.length - at);
  }

  private RangeResponse read(KeyValueState state, RangeRequest request) throws Exception {
    try (Payload body = EtcdRangeReader.read(state, request, responses).body()) {
      return RangeResponse.parseFrom(body.input());
    }
  }

  private RangeResponse readInTxn(KeyValueState state, RangeRequest request) throws Exception {
    var txn = TxnRequest.newBuilder().addSuccess(range(request)).build();
    try (Payload body = EtcdTxnReader.read(state, txn, Caller.ANONYMOUS, responses).body()) {
      return TxnResponse.parseFrom(body.input()).getResponses(0).getResponseRange();
    }
  }

  private static RangeResponse readInParts(KeyValueState state, RangeRequest request)
      throws Exception {
    var whole = RangeResponse.newBuilder();
    try (var parts = new EtcdRangePartReader(state, request)) {
      while (!parts.ended()) {
        whole.mergeFrom(parts.next());
      }
    }
    return whole.build();
  }
}
