package sys.storage.harness.testbed.laboratory;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.RangeRequest;

/** What a production cluster sees besides plain requests: TLS, logins, the gateway and probes. */
final class SecuredTraffic {

  private static final String ROOT = "root";
  private static final String USER = "training";
  private static final String PASSWORD = "training";
  private static final ByteString KEY = ByteString.copyFromUtf8("training/");
  private static final ByteString END = ByteString.copyFromUtf8("training0");

  private static final long LIMIT_SECONDS = 30;

  private SecuredTraffic() {}

  /**
   * Turns on authentication, so it must be the last traffic of a cluster.
   *
   * @param api the HTTPS address of the member's HTTP API
   */
  static void send(URI api, URI etcd, LoopbackCertificate certificate) {
    try (HttpClient client = LoopbackCertificate.httpClient(Optional.of(certificate))) {
      HttpTraffic.succeed(client, HttpRequest.newBuilder(api.resolve("/health/live")));
      HttpTraffic.succeed(client, HttpRequest.newBuilder(api.resolve("/metrics")));
      HttpTraffic.succeed(
          client,
          HttpRequest.newBuilder(etcd.resolve("/v3/kv/put"))
              .version(HttpClient.Version.HTTP_1_1)
              .POST(BodyPublishers.ofString("{\"key\":\"YQ==\",\"value\":\"Yg==\"}")));
    }
    ManagedChannel member = LoopbackCertificate.channel(etcd, Optional.of(certificate));
    try {
      sendAsUser(member, enableAndLogIn(member));
    } finally {
      member.shutdownNow();
    }
  }

  private static String enableAndLogIn(ManagedChannel member) {
    var auth = AuthGrpc.newBlockingStub(member).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    for (String name : List.of(ROOT, USER)) {
      auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
      auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
      auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }
    var grant = AuthRoleGrantPermissionRequest.newBuilder().setName(USER);
    grant.getPermBuilder().setPermType(Permission.Type.READWRITE).setKey(KEY).setRangeEnd(END);
    auth.roleGrantPermission(grant.build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
    return auth.authenticate(
            AuthenticateRequest.newBuilder().setName(USER).setPassword(PASSWORD).build())
        .getToken();
  }

  private static void sendAsUser(ManagedChannel member, String token) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    Channel user =
        ClientInterceptors.intercept(member, MetadataUtils.newAttachHeadersInterceptor(headers));
    EtcdTraffic.send(user);
    var kv = KVGrpc.newBlockingStub(user).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    // A current API server lists in parts, and counts its objects by their keys.
    RangeRequest list = RangeRequest.newBuilder().setKey(KEY).setRangeEnd(END).build();
    kv.rangeStream(list).forEachRemaining(_ -> {});
    kv.range(list.toBuilder().setKeysOnly(true).build());
    kv.range(list.toBuilder().setCountOnly(true).build());
  }
}
