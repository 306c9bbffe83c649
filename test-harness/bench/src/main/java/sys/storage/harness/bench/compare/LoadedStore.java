package sys.storage.harness.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;

/** A running store, and the benchmark program that loads it. */
public final class LoadedStore {

  private static final String ROOT = "root";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final EtcdMembers members;
  private final EtcdBenchmark benchmark;
  private final List<String> login;

  private LoadedStore(EtcdMembers members, EtcdBenchmark benchmark, List<String> login) {
    this.members = members;
    this.benchmark = benchmark;
    this.login = login;
  }

  /** Writes the key that the workloads read. With a certificate, also turns authentication on. */
  static LoadedStore prepare(
      EtcdMembers members, EtcdBenchmark benchmark, Optional<LoopbackCertificate> certificate) {
    ManagedChannel leader =
        LoopbackCertificate.channel(members.addresses().getFirst(), certificate);
    try {
      KVGrpc.newBlockingStub(leader)
          .withDeadlineAfter(LIMIT)
          .put(
              PutRequest.newBuilder()
                  .setKey(ByteString.copyFromUtf8(Store.KEY))
                  .setValue(ByteString.copyFromUtf8(Store.VALUE))
                  .build());
      return new LoadedStore(
          members, benchmark, certificate.map(it -> requireLogin(leader, it)).orElse(List.of()));
    } catch (StatusRuntimeException e) {
      throw new LaboratoryException(
          "cannot prepare %s: %s".formatted(members.store(), e.getMessage()), e);
    } finally {
      leader.shutdownNow();
    }
  }

  private static List<String> requireLogin(ManagedChannel leader, LoopbackCertificate certificate) {
    String password = UUID.randomUUID().toString();
    var auth = AuthGrpc.newBlockingStub(leader).withDeadlineAfter(LIMIT);
    auth.userAdd(AuthUserAddRequest.newBuilder().setName(ROOT).setPassword(password).build());
    auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(ROOT).build());
    auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
    return List.of(
        "--cacert=" + certificate.directory().resolve(TlsFiles.AUTHORITY),
        "--user=" + ROOT + ":" + password);
  }

  public String name() {
    return members.store();
  }

  List<URI> addresses() {
    return members.addresses();
  }

  /** Runs a workload, and returns the members' CPU time per operation in microseconds. */
  public double measure(Workload workload) throws IOException, InterruptedException {
    return benchmark.measure(login.isEmpty() ? workload : workload.withUsers(), members, login);
  }
}
