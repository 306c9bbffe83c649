package sys.storage.raft.engine.state.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

class EtcdCommandCostTest {

  private static TxnRequest reading(String key, int times) {
    var read =
        RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(copyFromUtf8(key)));
    return TxnRequest.newBuilder().addAllFailure(Collections.nCopies(times, read.build())).build();
  }

  private static boolean isUnbounded(Kind kind, MessageLite request) {
    byte[] command = CommandWithCaller.encode(Caller.ANONYMOUS, EtcdCommand.encode(kind, request));
    return EtcdCommandCost.isUnbounded(ByteBuffer.wrap(command));
  }

  @Test
  void aTransactionCostsWhatItsReadsReturn() {
    try (var driver = StateDriver.keepingAll()) {
      driver.apply(StateDriver.put("k", "v".repeat(999_999)));

      assertThat(new EtcdCommandCost(reading("k", 15)).bytes(driver.state)).isEqualTo(15_000_000);
      assertThat(new EtcdCommandCost(reading("other", 1)).bytesAtOnce(driver.state)).hasValue(0L);
    }
  }

  @Test
  void onlyACommandThatCanTouchManyKeysIsUnbounded() {
    var one = DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("a"));

    assertThat(isUnbounded(Kind.TXN, reading("k", 1))).isFalse();
    assertThat(isUnbounded(Kind.DELETE_RANGE, one.build())).isFalse();
    assertThat(isUnbounded(Kind.DELETE_RANGE, one.setRangeEnd(copyFromUtf8("b")).build())).isTrue();
  }
}
