package sys.storage.harness.lab.members.overload;

import io.grpc.Channel;
import java.io.IOException;
import java.util.List;
import sys.storage.raft.client.Login;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;

/** The accounts of a cluster with authentication, and the requests that fail to log in there. */
final class Users {

  static final String ROOT = "root";

  /** The user whose password the failing clients do not know. */
  static final String APPLICATION = "application";

  static final String PASSWORD = "right";

  static final RequestType OLD_PASSWORD =
      new RequestType("gRPC login with an old password", 0, (client, _, _) -> logIn(client, "old"));

  static final RequestType GUESS =
      new RequestType(
          "gRPC login with a guess",
          0,
          (client, _, random) -> logIn(client, "guess-" + random.nextLong()));

  static final RequestType UNKNOWN_USER =
      new RequestType(
          "HTTP login of an unknown user",
          0,
          (client, _, random) ->
              List.of(client.httpAs(new Login("user-" + random.nextLong(), PASSWORD))));

  private Users() {}

  /** Adds the users, enables authentication, and returns a token of root. */
  static String enable(Channel member) {
    var auth = AuthGrpc.newBlockingStub(member).withDeadlineAfter(Cluster.LIMIT);
    for (String user : List.of(ROOT, APPLICATION)) {
      var _ =
          auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword(PASSWORD).build());
      var _ =
          auth.userGrantRole(
              AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(ROOT).build());
    }
    var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    return logInAsRoot(member);
  }

  static String logInAsRoot(Channel member) {
    return AuthGrpc.newBlockingStub(member)
        .withDeadlineAfter(Cluster.LIMIT)
        .authenticate(login(ROOT, PASSWORD))
        .getToken();
  }

  static AuthenticateRequest login(String user, String password) {
    return AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
  }

  private static List<Reply> logIn(Client client, String password)
      throws IOException, InterruptedException {
    return client.grpc(
        AuthGrpc.getAuthenticateMethod().getFullMethodName(),
        List.of(login(APPLICATION, password)));
  }
}
