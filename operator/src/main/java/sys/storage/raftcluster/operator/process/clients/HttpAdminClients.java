package sys.storage.raftcluster.operator.process.clients;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.Ports;

/** Calls members at their pods' addresses: over TLS if the pod has a certificate, else HTTP. */
public final class HttpAdminClients implements AdminClients, AutoCloseable {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

  /** A TLS context that is idle for this long is dropped: its certificate has been replaced. */
  private static final Duration IDLE = Duration.ofMinutes(5);

  /** Pods get new addresses over time. Above this count, all addresses are checked again. */
  private static final int MOST_IDENTIFIED = 100_000;

  private final MemberConnections connections;
  private final Cache<Authorization, ClusterTls> contexts;
  private final Set<String> identified = ConcurrentHashMap.newKeySet();
  private final int port;

  public HttpAdminClients() {
    this(Ports.ADMIN);
  }

  HttpAdminClients(int port) {
    this.port = port;
    this.connections = new MemberConnections();
    this.contexts = Caffeine.newBuilder().expireAfterAccess(IDLE).build();
  }

  /**
   * The authorities that the operator trusts in a cluster, and the certificate that it presents.
   */
  private record Authorization(
      List<X509Certificate> authorities, Optional<X509Certificate> identity) {

    static Authorization of(MemberTlsSettings access) {
      return new Authorization(
          access.authorities(), access.identity().map(MemberKeyMaterial::certificate));
    }
  }

  /** The members of one cluster. */
  private final class Cluster implements AdminClients {
    private final MemberTlsSettings access;
    private final AdminSecrets secrets;

    Cluster(MemberTlsSettings access, AdminSecrets secrets) {
      this.access = access;
      this.secrets = secrets;
    }

    @Override
    public Optional<String> whyNoMemberAt(String address) {
      if (access.hosts().containsKey(address) || identified.contains(address)) {
        return Optional.empty();
      }
      Optional<String> reason =
          switch (with(AdminSecrets.NONE).at(address).status(false)) {
            case Answer.Ok<NodeStatus> _ -> Optional.empty();
            case Answer.Refused<NodeStatus>(Problem problem) ->
                problem.type().equals(Problem.UNAUTHORIZED)
                    ? Optional.empty()
                    : Optional.of(problem.detail());
            case Answer.Unreachable<NodeStatus>(String why) -> Optional.of(why);
          };
      if (reason.isEmpty()) {
        if (identified.size() >= MOST_IDENTIFIED) {
          identified.clear();
        }
        identified.add(address);
      }
      return reason;
    }

    @Override
    public AdminApi at(String address) {
      Optional<SSLContext> tls =
          Optional.ofNullable(access.hosts().get(address)).map(this::contextFor);
      String host = address.contains(":") ? "[" + address + "]" : address;
      return new AdminClient(
          connections.to(address, tls),
          URI.create((tls.isPresent() ? "https://" : "http://") + host + ":" + port),
          ANSWER_TIMEOUT,
          secrets);
    }

    private SSLContext contextFor(String host) {
      return contexts.get(Authorization.of(access), _ -> new ClusterTls(access)).contextFor(host);
    }

    @Override
    public AdminClients with(AdminSecrets others) {
      return new Cluster(access, others);
    }
  }

  @Override
  public AdminApi at(String address) {
    return over(MemberTlsSettings.PLAIN).at(address);
  }

  @Override
  public AdminClients with(AdminSecrets secrets) {
    return over(MemberTlsSettings.PLAIN).with(secrets);
  }

  @Override
  public Optional<String> whyNoMemberAt(String address) {
    return over(MemberTlsSettings.PLAIN).whyNoMemberAt(address);
  }

  @Override
  public AdminClients over(MemberTlsSettings access) {
    return new Cluster(access, AdminSecrets.NONE);
  }

  @Override
  public void close() {
    connections.close();
  }
}
