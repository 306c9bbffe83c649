package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.function.Consumer;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGetRequest;
import sys.storage.raft.etcd.api.AuthRoleGetResponse;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserListRequest;
import sys.storage.raft.etcd.api.Permission;

/** The user root, and a second user whose password changes during the move. */
final class Accounts {
  static final String INTRUDER = "intruder";

  private static final String USER = "app";
  private static final Permission PERMISSION =
      Permission.newBuilder().setKey(bytes("app/")).setRangeEnd(bytes("app0")).build();

  private final Endpoints endpoints;
  private int changes;

  Accounts(Endpoints endpoints) {
    this.endpoints = endpoints;
  }

  void enable() {
    add("root", Site.ROOT_PASSWORD);
    add(USER, password());
    var grant = AuthRoleGrantPermissionRequest.newBuilder().setName(USER).setPerm(PERMISSION);
    change(auth -> auth.roleGrantPermission(grant.build()));
    change(auth -> auth.authEnable(AuthEnableRequest.getDefaultInstance()));
    endpoints.logInAsRoot();
  }

  void changePassword() {
    changes++;
    var request = AuthUserChangePasswordRequest.newBuilder().setName(USER).setPassword(password());
    change(auth -> auth.userChangePassword(request.build()));
  }

  /** Tries to become root without a login, and returns whether etcd has allowed it. */
  boolean intrude() {
    var user = AuthUserAddRequest.newBuilder().setName(INTRUDER).setPassword(INTRUDER).build();
    var grant = AuthUserGrantRoleRequest.newBuilder().setUser(INTRUDER).setRole("root").build();
    try {
      endpoints.anonymously(it -> AuthGrpc.newBlockingStub(it).userAdd(user));
      endpoints.anonymously(it -> AuthGrpc.newBlockingStub(it).userGrantRole(grant));
    } catch (StatusRuntimeException _) {
      // The list shows whether the first call has had an effect.
    }
    return users().contains(INTRUDER);
  }

  void addIntruderAsRoot() {
    change(auth ->
        auth.userAdd(
            AuthUserAddRequest.newBuilder().setName(INTRUDER).setPassword(INTRUDER).build()));
  }

  void removeIntruder() {
    change(auth -> auth.userDelete(AuthUserDeleteRequest.newBuilder().setName(INTRUDER).build()));
  }

  private List<String> users() {
    return endpoints
        .insist(
            "the users",
            it -> AuthGrpc.newBlockingStub(it).userList(AuthUserListRequest.getDefaultInstance()))
        .getUsersList();
  }

  void verify() {
    assertThat(users()).containsExactlyInAnyOrder("root", USER);
    endpoints.insist(
        "a login with the latest password", channel -> Endpoints.logIn(channel, USER, password()));
    var request = AuthRoleGetRequest.newBuilder().setRole(USER).build();
    AuthRoleGetResponse role =
        endpoints.insist("the role", channel -> AuthGrpc.newBlockingStub(channel).roleGet(request));
    assertThat(role.getPermList()).containsExactly(PERMISSION);
  }

  private void add(String name, String password) {
    var user = AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build();
    var grant = AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build();
    change(auth -> auth.userAdd(user));
    change(auth -> auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build()));
    change(auth -> auth.userGrantRole(grant));
  }

  private void change(Consumer<AuthGrpc.AuthBlockingStub> call) {
    endpoints.create("a change of users", it -> call.accept(AuthGrpc.newBlockingStub(it)));
  }

  private String password() {
    return "password-" + changes;
  }
}
