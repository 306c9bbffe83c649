package sys.storage.raft.etcdlink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.EtcdFlags;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe.Outcome;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.tls.TestAuthority;

/** The client against an etcd of any supported release, with TLS and users. */
@Tag("etcd")
class RealEtcdLinkTest {
  private static final ByteString LARGE = ByteString.copyFrom(new byte[1 << 20]);

  private final TestAuthority authority = new TestAuthority("etcd");
  private final TestAuthority.Issued issued = authority.issue("127.0.0.1");
  private final String url = "https://127.0.0.1:" + FreePorts.next();
  private final Path root;
  private final GrpcEtcdClient client;
  private final EtcdConnection writer;
  private RealEtcd etcd;

  RealEtcdLinkTest(@TempDir Path root) throws IOException {
    this.root = root;
    this.etcd = start(root, url, authority, issued);
    PrimaryAccess access = access(Optional.of(new Login("root", "p")));
    this.client = new GrpcEtcdClient(access);
    this.writer = new EtcdConnector(access, PATIENCE).connect(url);
  }

  private static RealEtcd start(
      Path root, String url, TestAuthority authority, TestAuthority.Issued issued)
      throws IOException {
    Path tls = root.resolve("tls");
    var _ = authority.write(tls, issued, "required");
    // Go cannot read the default encoding, which does not name the curve.
    var key = new JcaPKCS8Generator(issued.keys().getPrivate(), null);
    Files.writeString(tls.resolve("tls.key"), TestAuthority.pem(key));
    var flags = new ArrayList<>(EtcdFlags.clientTls(tls));
    flags.add("--bcrypt-cost=4");
    return RealEtcd.start(root, url, flags);
  }

  private PrimaryAccess access(Optional<Login> login) throws IOException {
    return new PrimaryAccess(
        "1",
        List.of(url),
        login,
        Optional.of(Files.readString(authority.file(root))),
        Optional.of(TestAuthority.pem(issued.certificate())),
        Optional.of(TestAuthority.pem(issued.keys().getPrivate())),
        Optional.empty(),
        Optional.empty());
  }

  @BeforeEach
  void awaitEtcd() {
    await().atMost(PATIENCE).ignoreExceptions().until(() -> client.head().revision() > 0);
  }

  @AfterEach
  void close() {
    writer.close();
    client.close();
    etcd.close();
  }

  private <Q, A extends Message> void write(MethodDescriptor<Q, A> method, Q request)
      throws IOException, InterruptedException {
    var _ = writer.loggedIn(it -> it.call(method, request));
  }

  private void put(String key) throws IOException, InterruptedException {
    write(
        KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(bytes(key)).setValue(LARGE).build());
  }

  private void addAdministrator(String name) throws IOException, InterruptedException {
    write(
        AuthGrpc.getUserAddMethod(),
        AuthUserAddRequest.newBuilder().setName(name).setPassword("p").build());
    write(
        AuthGrpc.getUserGrantRoleMethod(),
        AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole("root").build());
  }

  @Test
  void everythingCanBeReadWhileTheAlarmStopsWrites() throws Exception {
    for (int i = 0; i < 5; i++) {
      put("k" + i);
    }
    write(
        LeaseGrpc.getLeaseGrantMethod(),
        LeaseGrantRequest.newBuilder().setID(3).setTTL(900).build());
    write(KVGrpc.getCompactMethod(), CompactionRequest.newBuilder().setRevision(2).build());
    client.raiseAlarm(-77);
    assertThatThrownBy(() -> put("late")).hasMessageContaining("corrupt cluster");
    assertThat(client.alarms()).extracting(AlarmMember::getMemberID).containsExactly(-77L);
    assertThat(client.members().getFirst().clientUrls()).containsExactly(url);
    assertThat(client.leaseIds()).containsExactly(3L);
    assertThat(client.leases(List.of(3L, 4L)))
        .extracting(EtcdClient.Lease::grantedSeconds)
        .containsExactly(900L);
    var all = RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).setLimit(8);
    assertThat(client.range(all.build()).getKvsCount()).isEqualTo(2);
    assertThatThrownBy(() -> client.range(all.setRevision(1).build()))
        .isInstanceOf(EtcdClient.Compacted.class);
    try (var snapshot = client.snapshot()) {
      byte[] database = snapshot.body().readNBytes((int) snapshot.bytes() - 32);
      assertThat(snapshot.body().readAllBytes())
          .isEqualTo(MessageDigest.getInstance("SHA-256").digest(database));
    }
    try (var compacted = client.watch(2);
        var watch = client.watch(3)) {
      assertThatThrownBy(() -> compacted.next(PATIENCE)).isInstanceOf(EtcdClient.Compacted.class);
      client.disarm(-77);
      put("late");
      for (long revision = 3; revision <= 7; revision++) {
        assertThat(watch.next(PATIENCE).stream().map(EtcdClient.Revision::number))
            .containsExactly(revision);
      }
    }
  }

  @Test
  void passwordsAndCertificatesWorkAcrossChangesOfUsersAndARestart() throws Exception {
    assertThat(client.authState()).isEqualTo(new EtcdClient.AuthState(false, OptionalLong.of(1)));
    addAdministrator("root");
    write(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    assertThat(client.authState()).isEqualTo(new EtcdClient.AuthState(true, OptionalLong.of(3)));
    try (var wrong = new GrpcEtcdClient(access(Optional.of(new Login("root", "x"))));
        var certified = new GrpcEtcdClient(access(Optional.empty()));
        var distrusting = new GrpcEtcdClient(PrimaryAccess.of("1", List.of(url)))) {
      assertThatThrownBy(wrong::head).hasMessageContaining("correct the user or the password");
      assertThat(probe(wrong).clusterId()).hasValue(client.head().clusterId());
      assertThatThrownBy(distrusting::head).hasMessageContaining("check the CA");
      assertThat(probe(distrusting).outcome()).isEqualTo(Outcome.ANSWERED);
      assertThatThrownBy(certified::head).hasMessageContaining("with the role root");
      addAdministrator("a member");
      assertThat(certified.authState())
          .isEqualTo(new EtcdClient.AuthState(true, OptionalLong.of(5)));
    }
    etcd.close();
    assertThat(probe(client).outcome()).isEqualTo(Outcome.REFUSED);
    etcd = start(root, url, authority, issued);
    awaitEtcd();
    assertThat(client.users().users()).containsOnlyKeys("root", "a member");
  }

  private EtcdClient.Probe probe(EtcdClient from) throws InterruptedException {
    return from.probe(List.of(url), PATIENCE).getFirst();
  }
}
