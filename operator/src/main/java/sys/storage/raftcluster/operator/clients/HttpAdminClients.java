package sys.storage.raftcluster.operator.clients;

import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.observe.AdminClients;
import sys.storage.raftcluster.operator.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.Ports;

/** Calls members at their pods' addresses: over TLS if the pod has a certificate, else HTTP. */
public final class HttpAdminClients implements AdminClients, AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

  /**
   * An HTTP client that is idle for longer than this may be closed, because its certificate has
   * presumably been replaced.
   */
  private static final Duration IDLE = Duration.ofMinutes(5);

  /** Pods get new addresses over time. Above this count, all addresses are checked again. */
  private static final int MOST_IDENTIFIED = 10_000;

  private final HttpClient http = builder().build();
  private final Map<Authorization, Client> clients = new HashMap<>();
  private final Set<String> identified = ConcurrentHashMap.newKeySet();
  private final int port;
  private final LongSupplier nanoTime;

  public HttpAdminClients() {
    this(Ports.ADMIN);
  }

  HttpAdminClients(int port) {
    this(port, System::nanoTime);
  }

  HttpAdminClients(int port, LongSupplier nanoTime) {
    this.port = port;
    this.nanoTime = nanoTime;
  }

  /** The authorities that an HTTP client trusts and the certificate it presents, per cluster. */
  private record Authorization(
      List<X509Certificate> authorities, Optional<X509Certificate> identity) {

    static Authorization of(MemberTlsSettings access) {
      return new Authorization(
          access.authorities(), access.identity().map(MemberKeyMaterial::certificate));
    }
  }

  private record Client(HttpClient http, MemberCertificateVerifier trust, long used) {}

  private static HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(CONNECT_TIMEOUT)
        .followRedirects(HttpClient.Redirect.NEVER);
  }

  /** The members of one cluster. */
  private record Cluster(
      HttpClient plain,
      Optional<HttpClient> tls,
      int port,
      MemberTlsSettings access,
      AdminSecrets secrets,
      Set<String> identified)
      implements AdminClients {

    private boolean isCertified(String address) {
      return tls.isPresent() && access.hosts().containsKey(address);
    }

    @Override
    public Optional<String> whyNoMemberAt(String address) {
      if (isCertified(address) || identified.contains(address)) {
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
      boolean certified = isCertified(address);
      String host = address.contains(":") ? "[" + address + "]" : address;
      return new AdminClient(
          certified ? tls.get() : plain,
          URI.create((certified ? "https://" : "http://") + host + ":" + port),
          ANSWER_TIMEOUT,
          secrets);
    }

    @Override
    public AdminClients with(AdminSecrets others) {
      return new Cluster(plain, tls, port, access, others, identified);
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
    return new Cluster(http, client(access), port, access, AdminSecrets.NONE, identified);
  }

  private Optional<HttpClient> client(MemberTlsSettings access) {
    dropIdle(nanoTime.getAsLong());
    return access.hosts().isEmpty() ? Optional.empty() : Optional.of(tls(access));
  }

  private synchronized HttpClient tls(MemberTlsSettings access) {
    long now = nanoTime.getAsLong();
    var key = Authorization.of(access);
    Client known = clients.get(key);
    if (known == null) {
      known = make(access, now);
    }
    known.trust.expect(access.hosts());
    clients.put(key, new Client(known.http, known.trust, now));
    return known.http;
  }

  private static Client make(MemberTlsSettings access, long now) {
    try {
      var trust = new MemberCertificateVerifier(access.authorities());
      return new Client(builder().sslContext(trust.context(access)).build(), trust, now);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the members' certificates cannot be used", e);
    }
  }

  private synchronized void dropIdle(long now) {
    clients
        .values()
        .removeIf(
            client -> {
              boolean idle = now - client.used > IDLE.toNanos();
              if (idle) {
                client.http.shutdownNow();
              }
              return idle;
            });
  }

  @Override
  public synchronized void close() {
    clients.values().forEach(client -> close(client.http));
    close(http);
  }

  private static void close(HttpClient client) {
    client.shutdownNow();
    client.close();
  }
}
