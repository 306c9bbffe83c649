package sys.storage.raft.server.peers.standbylink;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.TestAuthority;
import sys.storage.raft.tls.TlsClusterTest;

/** A standby of a primary that requires TLS and users. */
public class StandbyTlsTest {

  public static final String PASSWORD = "pässword of all";

  public static void addUsers(EtcdClient etcd) {
    var auth = AuthGrpc.newBlockingStub(etcd.channel()).withWaitForReady();
    for (String name : List.of("root", "reader")) {
      var _ =
          auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
    }
    var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
    var unused2 =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    var unused3 = auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }

  private static PrimaryAccess access(
      Region primary, String authority, Optional<Login> login, Optional<TestAuthority.Issued> own) {
    return new PrimaryAccess(
        "1",
        primary.endpoints(),
        login,
        Optional.of(authority),
        own.map(it -> TestAuthority.pem(it.certificate())),
        own.map(it -> TestAuthority.pem(it.keys().getPrivate())),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aStandbyNeedsTheAuthorityAndTheRoleRoot(@TempDir Path root) throws Exception {
    try (var tls = new TlsFixture(root);
        Region standby = Region.of(root.resolve("standby"), 1)) {
      tls.give("n0", "required");
      tls.cluster.growWithEtcd(1);
      var primary = new Region(tls.cluster);
      try (var etcd = new EtcdClient(tls.cluster.leader().etcd(), TlsClusterTest.trusting(tls))) {
        var _ = etcd.put("a", "1");
        addUsers(etcd);
      }
      String authority = Files.readString(tls.authority.file(root));
      String stranger = Files.readString(new TestAuthority("other").file(root.resolve("standby")));
      Optional<Login> asRoot = Optional.of(new Login("root", PASSWORD));

      var broken = Optional.of(access(primary, "no certificate", asRoot, Optional.empty()));
      assertThat(
              standby
                  .cluster()
                  .leader()
                  .admin()
                  .setPrimaryAccess(
                      new AdminRequest.SetPrimaryAccess(standby.cluster().id(), 1, broken)))
          .isInstanceOfSatisfying(
              Answer.Refused.class, refused -> assertThat(refused.toString()).contains("ca.crt"));

      standby.tell(access(primary, stranger, asRoot, Optional.empty()));
      standby.follow();
      standby.awaitCopying(Copying.DISCONNECTED, "TLS failed");
      standby.tell(
          access(primary, authority, Optional.of(new Login("root", "wrong")), Optional.empty()));
      standby.awaitCopying(Copying.DISCONNECTED, "password is wrong");
      standby.tell(
          access(primary, authority, Optional.of(new Login("reader", PASSWORD)), Optional.empty()));
      standby.awaitCopying(Copying.DISCONNECTED, "does not have permission");
      assertThat(standby.cluster().status().revision()).isZero();

      standby.tell(access(primary, authority, asRoot, Optional.of(tls.authority.issue("standby"))));
      standby.awaitCopyOf(primary);

      var login = AuthenticateRequest.newBuilder().setName("root").setPassword(PASSWORD).build();
      assertThat(AuthGrpc.newBlockingStub(standby.etcd().channel()).authenticate(login).getToken())
          .isNotEmpty();
      assertThat(Http.get(standby.cluster().leader().api().resolve("/status")).body())
          .contains("\"role\":\"standby\"")
          .doesNotContain("word");
      assertThat(Files.getPosixFilePermissions(root.resolve("standby/n0/primary-access.json")))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }
}
