package sys.storage.harness.bench.compare;

import io.grpc.Channel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;

/** Times the features of the etcd API with etcd's Go client, over TLS and with a login. */
public final class FeatureClient {

  private static final String MODULE = "test-harness/clients/features";
  private static final String ROOT = "root";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final StoreStarter stores;
  private final LoadProgram program;
  private final LoopbackCertificate certificate;
  private final String password = UUID.randomUUID().toString();

  /** Builds the client. */
  public FeatureClient(StoreStarter stores) throws IOException, InterruptedException {
    if (!LoadProgram.canBuild(stores.projectRoot.resolve(MODULE))) {
      throw new LaboratoryException(
          "the client of the features cannot be built: install Go, and run this command in a clone");
    }
    this.stores = stores;
    this.certificate = stores.newCertificate();
    this.program =
        new LoadProgram(
            LoadProgram.build(
                stores.projectRoot.resolve(MODULE), ".", stores.directory.resolve("features")),
            stores.directory.resolve("features.log"));
    stores.stopLater(program::stop);
  }

  /** Returns whether etcd and Go are installed. */
  public static boolean isAvailable(Path projectRoot) {
    return StoreStarter.program("ETCD_BIN", "etcd").isPresent()
        && LoadProgram.canBuild(projectRoot.resolve(MODULE));
  }

  public List<String> features() throws IOException, InterruptedException {
    return program.run(List.of("list"), _ -> true).lines().toList();
  }

  /** Starts a cluster beside those that are running, and writes the keys that the features read. */
  public EtcdMembers start(Kind kind) throws IOException, InterruptedException {
    EtcdMembers members = stores.start(kind, List.of(), Optional.of(certificate)).members();
    members.prepare(Optional.of(certificate), this::requireLogin);
    var _ = run(members, "fill");
    return members;
  }

  private void requireLogin(Channel leader) {
    var auth = AuthGrpc.newBlockingStub(leader).withDeadlineAfter(LIMIT);
    auth.userAdd(AuthUserAddRequest.newBuilder().setName(ROOT).setPassword(password).build());
    auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(ROOT).build());
    auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }

  /** Returns how many milliseconds one round of a feature takes. */
  public double millis(EtcdMembers members, String feature)
      throws IOException, InterruptedException {
    return Long.parseLong(run(members, feature).strip()) / 1e6;
  }

  private String run(EtcdMembers members, String command) throws IOException, InterruptedException {
    return program.run(
        List.of(
            LoadProgram.endpoints(members),
            "--cacert=" + certificate.directory().resolve(TlsFiles.AUTHORITY),
            "--user=" + ROOT + ":" + password,
            command),
        _ -> true);
  }
}
