package sys.storage.raftcluster.operator.edits;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.admin.DeclaredUsers;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.SetQuotaRequest;

/** The real state machine behind the admin calls for users, which can fail or lose their answer. */
final class UserData implements UsersApi, AutoCloseable {
  /** A user that an administrator has created. */
  static final String FOREIGN = "legacy";

  final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final DeclaredUsers users = new DeclaredUsers(state, this::execute);
  private final SplittableRandom random;
  ClientTrust trust = ClientTrust.NONE;
  int failingCalls;

  record Backup(SnapshotMetadata metadata, ByteString body) {}

  UserData(SplittableRandom random) {
    this.random = random;
    apply(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(FeatureLevel.HIGHEST, HistoryLimits.DEFAULTS).encode());
    for (String name : List.of(Accounts.ROOT, FOREIGN)) {
      execute(Kind.USER_ADD, AuthUserAddRequest.newBuilder().setName(name).build());
    }
    grantRoot(Accounts.ROOT);
    execute(Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
    execute(
        Kind.DECLARE_USER,
        DeclareUserRequest.newBuilder()
            .setName("inherited")
            .setOwner("default/original/0/uid")
            .build());
  }

  AdminApi asMember() {
    return (AdminApi)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {AdminApi.class, UsersApi.class},
            (_, method, arguments) -> method.invoke(this, arguments));
  }

  Accounts accounts() {
    return state.rights().accounts();
  }

  /** Changes a user as root could. */
  void tamperWith(String name) {
    switch (random.nextInt(6)) {
      case 0 -> grantRoot(name);
      case 1 -> execute(Kind.USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(name).build());
      case 2 ->
          execute(
              Kind.ROLE_DELETE,
              AuthRoleDeleteRequest.newBuilder().setRole("raftuser:" + name).build());
      case 3 ->
          execute(
              Kind.USER_CHANGE_PASSWORD,
              AuthUserChangePasswordRequest.newBuilder()
                  .setName(name)
                  .setHashedPassword("other")
                  .build());
      case 4 ->
          execute(
              Kind.SET_QUOTA,
              SetQuotaRequest.newBuilder().setPrefix(ByteString.copyFromUtf8(name + "/")).build());
      default -> {
        if (accounts().enabled()) {
          execute(Kind.AUTH_DISABLE, AuthDisableRequest.getDefaultInstance());
        } else {
          execute(Kind.AUTH_ENABLE, AuthEnableRequest.getDefaultInstance());
        }
      }
    }
  }

  void setQuota(String prefix) {
    execute(
        Kind.SET_QUOTA,
        SetQuotaRequest.newBuilder()
            .setPrefix(ByteString.copyFromUtf8(prefix))
            .setMaxKeys(100)
            .build());
  }

  private void grantRoot(String name) {
    execute(
        Kind.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(Accounts.ROOT).build());
  }

  Backup backUp() throws IOException {
    ByteString.Output body = ByteString.newOutput();
    try (var capture = state.capture()) {
      capture.writeTo(new DataOutputStream(body));
      return new Backup(capture.metadata(), body.toByteString());
    }
  }

  void restore(Backup backup) throws IOException {
    try (var snapshot =
        new SnapshotInput(backup.metadata, new DataInputStream(backup.body.newInput()))) {
      state.restore(snapshot);
    }
  }

  private void execute(Kind kind, MessageLite request) {
    apply(
        Entry.Kind.COMMAND,
        CommandWithCaller.encode(Caller.CLUSTER, EtcdCommand.encode(kind, request)));
  }

  private void apply(Entry.Kind kind, byte[] payload) {
    state.apply(List.of(Entry.create(state.appliedIndex() + 1, 1, 0, kind, payload)));
  }

  private <T> Answer<T> call(Supplier<T> work) {
    try {
      if (failingCalls == 0 || random.nextBoolean()) {
        return new Answer.Ok<>(work.get());
      }
      failingCalls--;
      if (random.nextBoolean()) {
        var _ = work.get();
      }
      return new Answer.Unreachable<>("connection reset");
    } catch (ProblemException refused) {
      return new Answer.Refused<>(refused.problem());
    }
  }

  @Override
  public Answer<Declared> declareUser(AdminRequest.DeclareUser request) {
    return call(() -> users.declare(request));
  }

  @Override
  public Answer<Owners> removeUser(AdminRequest.RemoveUser request) {
    return call(() -> users.remove(request));
  }

  @Override
  public Answer<Owners> declaredUsers() {
    return call(users::owners);
  }

  @Override
  public Answer<ClientTrust> clientTrust() {
    return call(() -> trust);
  }

  @Override
  public void close() {
    state.close();
  }
}
