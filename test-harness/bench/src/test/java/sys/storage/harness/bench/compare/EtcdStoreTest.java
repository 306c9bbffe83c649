package sys.storage.harness.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;

class EtcdStoreTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void aWriteIsAMessageOfGrpc() throws IOException {
    PutRequest put = PutRequest.parseFrom(message(Access.WRITE));
    assertThat(put.getKey().toStringUtf8()).isEqualTo(Store.KEY);
    assertThat(put.getValue().size()).isEqualTo(100);
  }

  @Test
  void onlyALocalReadIsSerializable() throws IOException {
    RangeRequest read = RangeRequest.parseFrom(message(Access.READ));
    assertThat(read.getKey().toStringUtf8()).isEqualTo(Store.KEY);
    assertThat(read.getSerializable()).isFalse();
    assertThat(RangeRequest.parseFrom(message(Access.LOCAL_READ)).getSerializable()).isTrue();
  }

  private ByteString message(Access access) {
    try (var etcd =
        new EtcdStore(List.of("etcd"), new LabHome(directory.resolve("etcd")), Optional.empty())) {
      ByteBuffer message = ByteBuffer.wrap(etcd.body(access));
      assertThat(message.get()).as("compressed").isZero();
      assertThat(message.getInt()).as("length").isEqualTo(message.remaining());
      return ByteString.copyFrom(message);
    }
  }
}
