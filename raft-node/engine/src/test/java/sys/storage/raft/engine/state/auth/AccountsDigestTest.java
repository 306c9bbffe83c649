package sys.storage.raft.engine.state.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.Permission;

class AccountsDigestTest {

  /** Members of different releases compare this hash. */
  @Test
  void theDigestIsThatOfTheWholeEncodingAfterAnyChanges() {
    var random = new Random(1);
    Accounts accounts = Accounts.NONE;
    for (int i = 0; i < 2_000; i++) {
      try {
        accounts = AccountChanges.apply(change(random), accounts);
      } catch (EtcdFailure _) {
        continue; // The user or role exists already, or does not exist.
      }
      byte[] encoded = AccountsCodec.encode(accounts);
      assertThat(accounts.digest().bytes()).isEqualTo(encoded.length);
      assertThat(accounts.digest().hashCode()).isEqualTo(Arrays.hashCode(encoded));
    }
    assertThat(accounts.revision()).isGreaterThan(500);
  }

  private static MessageLite change(Random random) {
    String user = "user-ü" + random.nextInt(12);
    String role = "role-" + random.nextInt(12);
    return switch (random.nextInt(6)) {
      case 0 -> AuthUserAddRequest.newBuilder().setName(user).setHashedPassword(role).build();
      case 1 -> AuthUserDeleteRequest.newBuilder().setName(user).build();
      case 2 -> AuthRoleAddRequest.newBuilder().setName(role).build();
      case 3 -> AuthRoleDeleteRequest.newBuilder().setRole(role).build();
      case 4 -> AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
      default ->
          AuthRoleGrantPermissionRequest.newBuilder()
              .setName(role)
              .setPerm(Permission.newBuilder().setKey(ByteString.copyFromUtf8(user)))
              .build();
    };
  }
}
