package sys.storage.raft.engine.state.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

class EtcdChecksTest {

  private static DeleteRangeRequest deletion(String key, String end) {
    return DeleteRangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setRangeEnd(ByteString.copyFromUtf8(end))
        .build();
  }

  @Test
  void aCommittedTransactionKeepsTheFormerLimitUpToLevel11() {
    var operation = RequestOp.newBuilder().setRequestDeleteRange(deletion("a", "")).build();
    var large = TxnRequest.newBuilder().addAllFailure(Collections.nCopies(129, operation)).build();
    var nested =
        TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(large)).build();

    for (TxnRequest txn : List.of(large, nested)) {
      assertThatThrownBy(() -> EtcdChecks.checkCommitted(txn, 11))
          .hasMessageContaining("too many operations");
      assertThatCode(() -> EtcdChecks.checkCommitted(txn, 12)).doesNotThrowAnyException();
    }
  }

  @Test
  void anyThreeDeletionsCoverExactlyTheKeysThatOneOfThemCovers() {
    List<String> keys = List.of("\0", "a", "a\0", "b", "é");
    var ranges = new ArrayList<>(Lists.cartesianProduct(keys, keys));
    keys.forEach(key -> ranges.add(List.of(key, "")));

    for (List<List<String>> three : Lists.cartesianProduct(Collections.nCopies(3, ranges))) {
      var deleted = new DeletedRanges();
      three.forEach(range -> deleted.add(deletion(range.getFirst(), range.getLast())));

      assertThat(keys.stream().filter(key -> deleted.covers(ByteString.copyFromUtf8(key))).toList())
          .as("%s", three)
          .isEqualTo(
              keys.stream()
                  .filter(key ->
                      three.stream()
                          .anyMatch(range -> covers(range.getFirst(), range.getLast(), key)))
                  .toList());
    }
  }

  private static boolean covers(String start, String end, String key) {
    return end.isEmpty() ? key.equals(start) : start.compareTo(key) <= 0 && key.compareTo(end) < 0;
  }
}
