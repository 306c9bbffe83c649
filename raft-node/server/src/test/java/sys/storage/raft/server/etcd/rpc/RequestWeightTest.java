package sys.storage.raft.server.etcd.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.TestAccounts;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

class RequestWeightTest {

  private static long weight(TxnRequest.Builder request) throws IOException {
    try (Payload encoded = TestAccounts.ordinary().hold(request.build().toByteArray(), 0)) {
      return RequestWeight.of(TxnRequest.getDescriptor(), encoded);
    }
  }

  /** Each of these comparisons takes two bytes on the wire, and an object in memory. */
  private static TxnRequest.Builder nested(int comparisons) {
    var inner =
        TxnRequest.newBuilder()
            .addAllCompare(Collections.nCopies(comparisons, Compare.getDefaultInstance()));
    return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(inner));
  }

  @Test
  void manyTinyFieldsWeighMoreThanOneValueOfTheSameSize() throws IOException {
    var value = Compare.newBuilder().setValue(ByteString.copyFrom(new byte[200_000]));
    assertThat(weight(nested(100_000)))
        .isGreaterThan(10 * weight(TxnRequest.newBuilder().addCompare(value)));
  }

  @Test
  void aRequestWithTooManyFieldsIsRefusedBeforeItIsParsed() {
    assertThatThrownBy(() -> weight(nested(1_000_000)))
        .hasMessageContaining("300000 fields at most");
  }
}
