package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.PutRequest;

class ExpectedKeysTest {

  private final ExpectedKeys keys = new ExpectedKeys(2);

  @BeforeEach
  void acknowledgeOutOfOrder() {
    keys.acknowledged(put(0, "other"), 2);
    keys.acknowledged(put(1, "new"), 7);
    keys.acknowledged(put(1, "old"), 5);
  }

  @Test
  void theWriteWithTheHighestRevisionIsExpected() {
    assertThatCode(() -> verify(stored(1, "new", 7))).doesNotThrowAnyException();
  }

  @Test
  void aLostWriteIsFoundEvenIfAnotherPutOfItsKeyFailed() {
    keys.failed(put(1, "late"));
    assertThatThrownBy(() -> verify(stored(1, "old", 5)))
        .hasMessageContaining("acknowledged at revision 7");
  }

  @Test
  void aChangedValueIsFound() {
    assertThatThrownBy(() -> verify(stored(1, "now", 7))).hasMessageContaining("pod-100000001");
  }

  @Test
  void aRepeatedKeyDoesNotHideAMissingOne() {
    assertThatThrownBy(() -> verify(stored(0, "other", 2)))
        .hasMessageContaining("lacks 1 of 2 keys");
  }

  @Test
  void onlyAFailedPutExplainsALaterRevision() {
    assertThatThrownBy(() -> verify(stored(1, "late", 8))).hasMessageContaining("at revision 8");
    keys.failed(put(1, "late"));
    assertThatCode(() -> verify(stored(1, "late", 8))).doesNotThrowAnyException();
  }

  private void verify(KeyValue second) {
    keys.verify("member 5", Stream.of(stored(0, "other", 2), second));
  }

  private static PutRequest put(int number, String value) {
    return PutRequest.newBuilder()
        .setKey(ExpectedKeys.key(number))
        .setValue(ByteString.copyFromUtf8(value))
        .build();
  }

  private static KeyValue stored(int number, String value, long revision) {
    return KeyValue.newBuilder()
        .setKey(ExpectedKeys.key(number))
        .setValue(ByteString.copyFromUtf8(value))
        .setModRevision(revision)
        .build();
  }
}
