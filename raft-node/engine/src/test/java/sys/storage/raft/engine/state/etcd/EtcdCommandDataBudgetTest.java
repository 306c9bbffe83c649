package sys.storage.raft.engine.state.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

class EtcdCommandDataBudgetTest {

  private static final byte[] TOO_LARGE =
      EtcdCommand.reply(new EtcdFailure(Reason.TOO_MUCH_AT_ONCE));
  private static final String LARGE = "v".repeat(1_000_000);
  private static final int LARGE_KEYS = 18;

  private final StateDriver driver = StateDriver.keepingAll();

  /** The small keys come first, and fill more than one slice. */
  @BeforeEach
  void fill() {
    driver.apply(IntStream.range(0, 600).mapToObj(i -> put("a" + i, "")).toArray(Operation[]::new));
    for (int i = 0; i < LARGE_KEYS; i++) {
      driver.apply(put("b" + i, LARGE));
    }
  }

  @AfterEach
  void close() {
    driver.close();
  }

  private static RangeRequest.Builder range(String from, String to) {
    return RangeRequest.newBuilder().setKey(copyFromUtf8(from)).setRangeEnd(copyFromUtf8(to));
  }

  private static RequestOp read(RangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestRange(range).build();
  }

  private static PutRequest.Builder to(String key) {
    return PutRequest.newBuilder().setKey(copyFromUtf8(key));
  }

  private static RequestOp write(PutRequest.Builder put) {
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  private static RequestOp delete(String from, String to) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(copyFromUtf8(from))
                .setRangeEnd(copyFromUtf8(to)))
        .build();
  }

  private byte[] reply(List<RequestOp> operations) {
    byte[] command =
        EtcdCommand.encode(
            EtcdCommand.Kind.TXN, TxnRequest.newBuilder().addAllSuccess(operations).build());
    long index = driver.state.appliedIndex() + 1;
    var entry = Entry.create(index, 1, index, Entry.Kind.COMMAND, command);
    return driver.state.apply(List.of(entry)).getFirst().reply();
  }

  private void activate(int level) {
    driver.goOnBy(new ReplicatedSettings(level, HistoryLimits.DEFAULTS));
  }

  /** The new level refuses the transaction. A log of the previous level keeps its effect. */
  private void assertRefusedFromTheLevelOn(List<RequestOp> operations) {
    activate(Formerly.SOME_READS_UNCOUNTED.endedAt() - 1);
    assertThat(reply(operations).length).isGreaterThan(TOO_LARGE.length);
    driver.apply(StateDriver.delete("new"));
    fill();
    activate(Formerly.SOME_READS_UNCOUNTED.endedAt());
    long revision = driver.state.revision();
    assertThat(reply(operations).length).isEqualTo(TOO_LARGE.length);
    assertThat(reply(operations)).isEqualTo(TOO_LARGE);
    assertThat(driver.state.revision()).isEqualTo(revision);
  }

  @Test
  void aFilteredRangeCountsInFullDespiteItsLimit() {
    assertRefusedFromTheLevelOn(List.of(read(range("a", "c").setLimit(1).setMinModRevision(1))));
  }

  @Test
  void readsOfTheTransactionsOwnWriteCount() {
    var operations = new ArrayList<>(List.of(write(to("new").setValue(copyFromUtf8(LARGE)))));
    operations.addAll(Collections.nCopies(LARGE_KEYS, read(range("new", ""))));
    assertRefusedFromTheLevelOn(operations);
  }

  @Test
  void previousValuesCount() {
    assertRefusedFromTheLevelOn(
        IntStream.range(0, LARGE_KEYS).mapToObj(i -> write(to("b" + i).setPrevKv(true))).toList());
  }

  @Test
  void keptValuesCount() {
    assertRefusedFromTheLevelOn(
        IntStream.range(0, LARGE_KEYS)
            .mapToObj(i -> write(to("b" + i).setIgnoreValue(true)))
            .toList());
  }

  @Test
  void aLimitCountsTheKeysThatRemainAfterADeletion() {
    assertRefusedFromTheLevelOn(
        List.of(delete("a", "b"), read(range("a", "c").setLimit(LARGE_KEYS))));
  }

  @Test
  void tinyKeysCountWithTheirOverhead() {
    driver.apply(
        IntStream.range(0, 2_500).mapToObj(i -> put("t" + i, "")).toArray(Operation[]::new));
    assertRefusedFromTheLevelOn(Collections.nCopies(110, read(range("t", "u"))));
  }

  /** The Go client's {@code WithFirstKey} sends this request. */
  @Test
  void aLimitAppliesToARangeInKeyOrder() {
    List<RequestOp> first =
        List.of(read(range("b", "c").setLimit(1).setSortOrder(SortOrder.ASCEND)));
    activate(Formerly.SOME_READS_UNCOUNTED.endedAt() - 1);
    assertThat(reply(first)).isEqualTo(TOO_LARGE);
    activate(Formerly.SOME_READS_UNCOUNTED.endedAt());
    assertThat(reply(first).length).isBetween(LARGE.length(), LARGE.length() + 100);
  }

  /** The Go client's {@code WithLastKey} and {@code WithKeysOnly} send these requests. */
  @Test
  void aRangeCountsOnlyWhatItReturns() {
    List<RequestOp> last =
        List.of(read(range("b", "c").setLimit(1).setSortOrder(SortOrder.DESCEND)));
    List<RequestOp> keys = List.of(read(range("b", "c").setKeysOnly(true)));
    activate(Formerly.SCANS_COUNTED.endedAt() - 1);
    assertThat(List.of(reply(last), reply(keys))).containsOnly(TOO_LARGE);
    activate(Formerly.SCANS_COUNTED.endedAt());
    assertThat(reply(last).length).isBetween(LARGE.length(), LARGE.length() + 100);
    assertThat(reply(keys).length).isBetween(LARGE_KEYS * 10, LARGE_KEYS * 20);
  }

  @Test
  void tinyDeletedKeysCountWithTheirHistory() {
    activate(Formerly.SCANS_COUNTED.endedAt());
    // The 16 large values leave less room than 25,000 keys take with 32 bytes each.
    driver.apply(StateDriver.delete("b0"), StateDriver.delete("b1"));
    for (int first = 0; first < 25_000; first += 1_000) {
      driver.apply(
          IntStream.range(first, first + 1_000)
              .mapToObj(i -> put("c" + i, ""))
              .toArray(Operation[]::new));
    }
    assertThat(reply(List.of(delete("b", "d")))).isEqualTo(TOO_LARGE);
    assertThat(reply(List.of(delete("b", "c2")))).isNotEqualTo(TOO_LARGE);
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9})
  void noRandomTransactionHasAResponseBeyondTheLimit(int level) {
    activate(level);
    var random = new Random(1);
    List<String> keys = List.of("\0", "a", "a5", "b", "b1", "b5", "c", "new");
    int refused = 0;
    int large = 0;
    for (int round = 0; round < 60; round++) {
      var operations = new ArrayList<RequestOp>();
      if (random.nextBoolean()) {
        operations.add(write(to("new").setValue(copyFromUtf8(LARGE)).setPrevKv(true)));
      }
      if (random.nextBoolean()) {
        operations.add(delete("a", keys.get(1 + random.nextInt(3))));
      }
      for (int i = random.nextInt(8); i >= 0; i--) {
        String from = keys.get(random.nextInt(keys.size()));
        String to = keys.get(random.nextInt(keys.size()));
        RangeRequest.Builder range = range(from, to).setLimit(random.nextInt(12));
        if (!Formerly.SCANS_COUNTED.holdsAt(level)) {
          range.setSortOrderValue(random.nextInt(3)).setSortTargetValue(random.nextInt(5));
          range.setKeysOnly(random.nextInt(4) == 0).setMinModRevision(random.nextInt(10));
        }
        operations.add(read(range));
      }
      byte[] reply = reply(operations);
      assertThat(reply.length)
          .as("round " + round)
          .isLessThan(EtcdCommandDataBudget.MAX_BYTES + 100_000);
      refused += reply.length == TOO_LARGE.length ? 1 : 0;
      large += reply.length > EtcdCommandDataBudget.MAX_BYTES / 2 ? 1 : 0;
    }
    assertThat(refused).isPositive();
    assertThat(large).isPositive();
  }
}
