package sys.storage.raft.node.state;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.node.state.StateDriver.delete;
import static sys.storage.raft.node.state.StateDriver.put;

import com.google.protobuf.ByteString;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Operation;

class EtcdRangeReaderTest {

  /** More than one slice. */
  private static final int KEYS = 1_300;

  private static final String LARGE = "v".repeat(9_000);

  /** Bytes after which an answer with a limit ends. */
  private static final int ENOUGH = 100_000;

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

  private RangeResponse read(RangeRequest.Builder request) throws EtcdFailure {
    return EtcdRangeReader.read(
        driver.state,
        request
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build(),
        ENOUGH,
        _ -> {});
  }

  /** A client that named a limit goes on behind the last key; another one would miss the rest. */
  @Test
  void onlyAnAnswerWithALimitEndsEarly() throws EtcdFailure {
    apply(_ -> true, number -> put(key(number), LARGE));
    RangeResponse page = read(RangeRequest.newBuilder().setLimit(KEYS));
    assertThat(page.getKvsCount()).isPositive();
    assertThat(page.getSerializedSize())
        .as("many clients take no larger message")
        .isBetween(ENOUGH - 2 * LARGE.length(), ENOUGH);
    assertThat(page.getMore()).isTrue();
    assertThat(page.getCount()).isEqualTo(KEYS);
    assertThat(read(RangeRequest.newBuilder().setLimit(KEYS).setSortOrder(SortOrder.ASCEND)))
        .as("keys come in this order anyway")
        .isEqualTo(page);

    RangeResponse whole = read(RangeRequest.newBuilder());
    assertThat(whole.getKvsCount()).isEqualTo(KEYS);
    assertThat(whole.getMore()).isFalse();

    RangeResponse last = read(RangeRequest.newBuilder().setLimit(KEYS).setKeysOnly(true));
    assertThat(last.getKvsCount()).isEqualTo(KEYS);
    assertThat(last.getMore()).isFalse();
  }

  /** What is only counted is counted without its value, at each revision. */
  @Test
  void countsAreThoseOfTheKeysThatCanBeRead() throws EtcdFailure {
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
