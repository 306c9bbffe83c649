package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.ResponseHeader;

/** Rights are those at a command's place in the log, the same on every member. */
class UsersInStateTest {

  private static final ByteString KEY = ByteString.copyFromUtf8("a");

  private static void raise(KeyValueState state, int level) {
    var entry =
        Entry.create(
            state.appliedIndex() + 1, 1, 1, Entry.Kind.FEATURE_LEVEL, new byte[] {(byte) level});
    var _ = state.apply(List.of(entry));
  }

  /** What a command answers: the reason of a refusal, or nothing. */
  private static String execute(
      KeyValueState state, Caller caller, Kind kind, MessageLite request) {
    byte[] command = EtcdCommand.encode(kind, request);
    byte[] payload =
        state.rights().areChecked() ? CommandWithCaller.encode(caller, command) : command;
    var entry = Entry.create(state.appliedIndex() + 1, 1, 1, Entry.Kind.COMMAND, payload);
    byte[] reply = state.apply(List.of(entry)).getFirst().reply();
    try {
      var _ =
          EtcdCommand.response(reply, PutResponse.parser(), ResponseHeader.getDefaultInstance());
      return "";
    } catch (EtcdFailure refused) {
      return refused.reason().name();
    }
  }

  /** Root, and alice, who may write one key. */
  private static void addUsers(KeyValueState state) {
    Caller all = Caller.ANONYMOUS;
    for (String name : List.of(Accounts.ROOT, "alice")) {
      var user = AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("hash").build();
      assertThat(execute(state, all, Kind.USER_ADD, user)).isEmpty();
      var role = AuthRoleAddRequest.newBuilder().setName(name).build();
      assertThat(execute(state, all, Kind.ROLE_ADD, role)).isEmpty();
      var grant = AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build();
      assertThat(execute(state, all, Kind.USER_GRANT_ROLE, grant)).isEmpty();
    }
    var permission = Permission.newBuilder().setPermType(Permission.Type.WRITE).setKey(KEY);
    var grant =
        AuthRoleGrantPermissionRequest.newBuilder().setName("alice").setPerm(permission).build();
    assertThat(execute(state, all, Kind.ROLE_GRANT_PERMISSION, grant)).isEmpty();
    var enable = AuthEnableRequest.newBuilder().setTokenKey(KEY).build();
    assertThat(execute(state, all, Kind.AUTH_ENABLE, enable)).isEmpty();
  }

  private static PutRequest put(ByteString key, long lease) {
    return PutRequest.newBuilder().setKey(key).setLease(lease).build();
  }

  @Test
  void aCommandIsCheckedWhereItStandsInTheLog() {
    try (var driver = StateDriver.keepingAll()) {
      KeyValueState state = driver.state;
      raise(state, FeatureLevel.HIGHEST);
      addUsers(state);
      Caller alice = state.rights().accounts().caller("alice");
      Caller root = state.rights().accounts().caller(Accounts.ROOT);
      assertThat(execute(state, Caller.ANONYMOUS, Kind.PUT, put(KEY, 0))).isEqualTo("USER_EMPTY");
      assertThat(execute(state, alice, Kind.PUT, put(KEY, 0))).isEmpty();
      assertThat(execute(state, alice, Kind.PUT, put(KEY.concat(KEY), 0)))
          .isEqualTo("PERMISSION_DENIED");
      assertThat(execute(state, new Caller("alice", alice.since() - 1), Kind.PUT, put(KEY, 0)))
          .as("with a former password")
          .isEqualTo("INVALID_AUTH_TOKEN");
      var revocation =
          AuthUserRevokeRoleRequest.newBuilder().setName("alice").setRole("alice").build();
      assertThat(execute(state, alice, Kind.USER_REVOKE_ROLE, revocation))
          .isEqualTo("PERMISSION_DENIED");
      assertThat(execute(state, root, Kind.USER_REVOKE_ROLE, revocation)).isEmpty();
      assertThat(execute(state, alice, Kind.PUT, put(KEY, 0))).isEqualTo("PERMISSION_DENIED");
    }
  }

  private static Outcome write(KeyValueState state, Caller caller, long sequence) {
    var session = Optional.of(new Command.ClientSequence(new UUID(1, 2), sequence));
    var command =
        new Command(session, List.of(), List.of(StateDriver.put("secret", "x" + sequence)));
    byte[] payload = CommandWithCaller.encode(caller, CommandCodec.encode(command));
    var entry = Entry.create(state.appliedIndex() + 1, 1, 1, Entry.Kind.COMMAND, payload);
    return OutcomeCodec.decode(state.apply(List.of(entry)).getFirst().reply());
  }

  @Test
  void aRepeatedWriteNeedsPermissionAndARefusalIsNotRemembered() {
    try (var driver = StateDriver.keepingAll()) {
      KeyValueState state = driver.state;
      raise(state, FeatureLevel.HIGHEST);
      addUsers(state);
      Caller alice = state.rights().accounts().caller("alice");
      Caller root = state.rights().accounts().caller(Accounts.ROOT);
      Outcome written = write(state, root, 1);
      assertThat(written).isInstanceOf(Outcome.Done.class);
      assertThat(write(state, alice, 1)).isInstanceOf(Outcome.Rejected.class);
      assertThat(write(state, root, 1)).isEqualTo(written);
      assertThat(write(state, alice, 2)).isInstanceOf(Outcome.Rejected.class);
      assertThat(write(state, root, 2)).isInstanceOf(Outcome.Done.class);
      assertThat(state.revision()).isEqualTo(2);
    }
  }

  /** The end of a lease deletes its keys, which its user may not be allowed to do. */
  @Test
  void aLeaseIsForThoseWhoMayWriteAllItsKeys() {
    try (var driver = StateDriver.keepingAll()) {
      KeyValueState state = driver.state;
      raise(state, FeatureLevel.HIGHEST);
      addUsers(state);
      Caller alice = state.rights().accounts().caller("alice");
      Caller root = state.rights().accounts().caller(Accounts.ROOT);
      var lease = LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build();
      var end = LeaseRevokeRequest.newBuilder().setID(7).build();
      assertThat(execute(state, alice, Kind.LEASE_GRANT, lease)).isEmpty();
      assertThat(execute(state, alice, Kind.PUT, put(KEY, 7))).isEmpty();
      assertThat(execute(state, root, Kind.PUT, put(KEY.concat(KEY), 7))).isEmpty();
      assertThat(execute(state, alice, Kind.PUT, put(KEY, 7))).isEqualTo("PERMISSION_DENIED");
      assertThat(execute(state, alice, Kind.LEASE_REVOKE, end)).isEqualTo("PERMISSION_DENIED");
      assertThat(execute(state, Caller.CLUSTER, Kind.LEASE_REVOKE, end)).isEmpty();
      assertThat(state.size()).isZero();
    }
  }

  @Test
  void aSnapshotHoldsTheUsersFromTheLevelOnThatKnowsThem() throws IOException {
    try (var driver = StateDriver.keepingAll()) {
      raise(driver.state, FeatureLevel.ETCD_API.number());
      assertThat(driver.snapshot()).startsWith(0, 0, 0, SnapshotBody.WITH_LEASES);
      raise(driver.state, FeatureLevel.USERS.number());
      addUsers(driver.state);
      byte[] body = driver.snapshot();
      assertThat(body).startsWith(0, 0, 0, SnapshotBody.WITH_USERS);
      try (StateCapture capture = driver.state.capture();
          var restored = StateDriver.restored(HistoryLimits.DEFAULTS, capture.metadata(), body)) {
        assertThat(restored.state.rights().accounts()).isEqualTo(driver.state.rights().accounts());
        assertThat(restored.state.hash()).isEqualTo(driver.state.hash());
      }
    }
  }
}
