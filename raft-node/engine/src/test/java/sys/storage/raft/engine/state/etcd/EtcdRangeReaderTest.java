package sys.storage.raft.engine.state.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.engine.state.StateDriver.delete;
import static sys.storage.raft.engine.state.StateDriver.put;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.RangeSource;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeResponse;

class EtcdRangeReaderTest {

  /** More than one slice. */
  private static final int KEYS = 1_300;

  private static final String LARGE = "v".repeat(9_000);

  private final MemoryAccount account = TestAccounts.ordinary();
  private final StateDriver driver = StateDriver.keepingAll();

  @AfterEach
  void close() {
    driver.close();
  }

  private static String key(int number) {
    return "k%04d".formatted(number);
  }

  private void apply(IntPredicate which, IntFunction<Operation> what) {
    driver.apply(IntStream.range(0, KEYS).filter(which).mapToObj(what).toArray(Operation[]::new));
  }

  private static RangeRequest ofAllKeys(RangeRequest.Builder request) {
    return request
        .setKey(ByteString.copyFromUtf8("k"))
        .setRangeEnd(ByteString.copyFromUtf8("l"))
        .build();
  }

  private RangeResponse read(RangeRequest.Builder request) throws EtcdFailure, IOException {
    var responses = new ResponseBuilder(account, account::newReservation);
    try (Payload body = EtcdRangeReader.read(driver.state, ofAllKeys(request), responses).body()) {
      return RangeResponse.parseFrom(body.input());
    }
  }

  private RangeResponse encode(RangeRequest.Builder request, EtcdRangeEncoder.Limits limits)
      throws EtcdFailure, IOException {
    var bytes = new ByteArrayOutputStream();
    try (PinnedRevision source = EtcdRangeReader.found(driver.state.pin(OptionalLong.empty()))) {
      EtcdRangeEncoder.encode(
          ofAllKeys(request), source, limits, CodedOutputStream.newInstance(bytes));
    }
    return RangeResponse.parseFrom(bytes.toByteArray());
  }

  @Test
  void aPageHasAsManyKeysAsItsLimit() throws Exception {
    apply(_ -> true, number -> put(key(number), LARGE));

    assertThat(read(RangeRequest.newBuilder().setLimit(KEYS - 1)))
        .returns(KEYS - 1, RangeResponse::getKvsCount)
        .returns(true, RangeResponse::getMore)
        .returns((long) KEYS, RangeResponse::getCount);
    assertThat(TestAccounts.usedBytes(account)).isZero();
  }

  /** A client that named a limit goes on behind the last key; another one would miss the rest. */
  @Test
  void theLargestResponseEndsAPageButFailsARangeWithoutALimit() throws Exception {
    apply(_ -> true, number -> put(key(number), LARGE));
    var limits = new EtcdRangeEncoder.Limits(10 * LARGE.length(), 1 << 20);

    assertThat(encode(RangeRequest.newBuilder().setLimit(KEYS), limits))
        .returns(10, RangeResponse::getKvsCount)
        .returns(true, RangeResponse::getMore)
        .returns((long) KEYS, RangeResponse::getCount);
    assertThatThrownBy(() -> encode(RangeRequest.newBuilder(), limits))
        .hasMessage(EtcdFailure.Reason.RESPONSE_TOO_LARGE.text());
  }

  @Test
  void aRangeThatIsSortedInManyPassesEqualsOneThatIsSortedAtOnce() throws Exception {
    var random = new Random(1);
    for (int round = 0; round < 6; round++) {
      apply(
          _ -> random.nextInt(3) == 0,
          number ->
              put(
                  key(number),
                  "v".repeat(random.nextBoolean() ? 1 : random.nextInt(253, 258))
                      + random.nextInt(50)));
    }
    List<KeyValue> all = read(RangeRequest.newBuilder()).getKvsList();
    for (int i = 0; i < 200; i++) {
      RangeRequest.Builder request =
          RangeRequest.newBuilder()
              .setSortTargetValue(random.nextInt(5))
              .setSortOrderValue(random.nextInt(1, 3))
              .setLimit(random.nextBoolean() ? 0 : random.nextInt(all.size() + 5))
              .setMinModRevision(random.nextBoolean() ? 0 : random.nextInt(8))
              .setKeysOnly(random.nextBoolean());
      var limits = new EtcdRangeEncoder.Limits(Integer.MAX_VALUE, random.nextInt(5_000, 50_000));
      assertThat(encode(request, limits)).as("%s", request).isEqualTo(sortedAtOnce(all, request));
    }
  }

  @Test
  void aDescendingRangeReadsEachSliceTwice() throws Exception {
    apply(_ -> true, number -> put(key(number), LARGE));
    var items = new AtomicLong();
    var bytes = new ByteArrayOutputStream();
    try (PinnedRevision pinned = EtcdRangeReader.found(driver.state.pin(OptionalLong.empty()))) {
      RangeSource counting =
          new RangeSource() {
            @Override
            public Keyspace.Slice read(
                KeyRange range, Optional<Key> after, int limit, Values values) throws EtcdFailure {
              Keyspace.Slice slice = pinned.read(range, after, limit, values);
              items.addAndGet(slice.items().size());
              return slice;
            }

            @Override
            public Key nearEnd(KeyRange range) throws EtcdFailure {
              return pinned.nearEnd(range);
            }

            @Override
            public long count(KeyRange range) throws EtcdFailure {
              return pinned.count(range);
            }

            @Override
            public sys.storage.raft.engine.state.command.KeyValue get(Key key) throws EtcdFailure {
              return pinned.get(key);
            }
          };
      EtcdRangeEncoder.encode(
          ofAllKeys(RangeRequest.newBuilder().setSortOrder(SortOrder.DESCEND)),
          counting,
          new EtcdRangeEncoder.Limits(Integer.MAX_VALUE, 20_000),
          CodedOutputStream.newInstance(bytes));
    }

    assertThat(RangeResponse.parseFrom(bytes.toByteArray()).getKvsCount()).isEqualTo(KEYS);
    assertThat(items).hasValue(2 * KEYS);
  }

  @Test
  void aDescendingRangeIsWholeBetweenAnyBounds() throws Exception {
    apply(_ -> true, number -> put(key(number), "v"));
    List<KeyValue> all = read(RangeRequest.newBuilder()).getKvsList();
    var responses = new ResponseBuilder(account, account::newReservation);
    // The store divides its keys into spans of 256, whose starts are the hard cases.
    List<Integer> bounds = List.of(0, 1, 255, 256, 257, 512, 768, 1_024, 1_025, KEYS);
    for (int from : bounds) {
      for (int to : bounds) {
        RangeRequest request =
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key(from)))
                .setRangeEnd(ByteString.copyFromUtf8(key(to)))
                .setSortOrder(SortOrder.DESCEND)
                .build();
        try (Payload body = EtcdRangeReader.read(driver.state, request, responses).body()) {
          assertThat(RangeResponse.parseFrom(body.input()).getKvsList())
              .as("%d to %d", from, to)
              .isEqualTo(all.subList(from, Math.max(from, to)).reversed());
        }
      }
    }
  }

  private static RangeResponse sortedAtOnce(List<KeyValue> all, RangeRequest.Builder request) {
    Comparator<KeyValue> order =
        switch (request.getSortTarget()) {
          case KEY, UNRECOGNIZED -> Comparator.comparing(it -> it.getKey().toStringUtf8());
          case VALUE -> Comparator.comparing(it -> it.getValue().toStringUtf8());
          case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
          case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
          case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
        };
    List<KeyValue> passing =
        all.stream()
            .filter(it -> it.getModRevision() >= request.getMinModRevision())
            .sorted(request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order)
            .map(it -> request.getKeysOnly() ? it.toBuilder().clearValue().build() : it)
            .toList();
    long limit = request.getLimit() > 0 ? request.getLimit() : passing.size();
    return RangeResponse.newBuilder()
        .addAllKvs(passing.stream().limit(limit).toList())
        .setMore(passing.size() > limit)
        .setCount(all.size())
        .build();
  }

  /** What is only counted is counted without its value, at each revision. */
  @Test
  void countsAreThoseOfTheKeysThatCanBeRead() throws Exception {
    apply(_ -> true, number -> put(key(number), number % 100 == 0 ? LARGE : ""));
    apply(number -> number % 3 == 0, number -> delete(key(number)));
    apply(number -> number % 6 == 0, number -> put(key(number), "again"));
    for (int revision = 2; revision <= 4; revision++) {
      RangeResponse all = read(RangeRequest.newBuilder().setRevision(revision));
      assertThat(all.getKvsCount()).isPositive();
      assertThat(all.getCount()).isEqualTo(all.getKvsCount());
      assertThat(read(RangeRequest.newBuilder().setRevision(revision).setCountOnly(true)))
          .returns(all.getCount(), RangeResponse::getCount)
          .returns(0, RangeResponse::getKvsCount);
      RangeResponse page = read(RangeRequest.newBuilder().setRevision(revision).setLimit(7));
      assertThat(page.getCount()).isEqualTo(all.getCount());
      assertThat(page.getMore()).isTrue();
      assertThat(page.getKvsList())
          .extracting(KeyValue::getKey)
          .isEqualTo(all.getKvsList().subList(0, 7).stream().map(KeyValue::getKey).toList());
    }
  }
}
