package sys.storage.raft.engine.state.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionRequest;
import sys.storage.raft.etcd.api.PutRequest;

class EtcdCommandTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
  private static final byte END_OF_GROUP = 0x7c;

  @Test
  void aPutSharesItsBytesWithTheCommand() throws EtcdFailure {
    assertThat(decodeAndOverwrite(EtcdCommand.Kind.PUT, PUT)).isNotEqualTo(PUT);
  }

  @Test
  void aChangeOfAccountsSharesNoBytesWithTheCommand() throws EtcdFailure {
    var change = AuthRoleRevokePermissionRequest.newBuilder().setKey(KEY).build();
    assertThat(decodeAndOverwrite(EtcdCommand.Kind.ROLE_REVOKE_PERMISSION, change))
        .isEqualTo(change);
  }

  @Test
  void aRequestWithAStrayEndOfAGroupIsMalformed() {
    byte[] command =
        Bytes.concat(EtcdCommand.encode(EtcdCommand.Kind.PUT, PUT), new byte[] {END_OF_GROUP});
    assertThatExceptionOfType(EtcdFailure.class)
        .isThrownBy(() -> EtcdCommand.decode(ByteBuffer.wrap(command)))
        .extracting(EtcdFailure::reason)
        .isEqualTo(EtcdFailure.Reason.MALFORMED);
  }

  private static MessageLite decodeAndOverwrite(EtcdCommand.Kind kind, MessageLite request)
      throws EtcdFailure {
    byte[] command = EtcdCommand.encode(kind, request);
    MessageLite decoded = EtcdCommand.decode(ByteBuffer.wrap(command));
    assertThat(decoded).isEqualTo(request);
    Arrays.fill(command, (byte) 0);
    return decoded;
  }
}
