package sys.storage.raftcluster.operator;

import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.operator.observe.MemberAccess;
import sys.storage.raftcluster.operator.observe.Nodes;
import sys.storage.raftcluster.operator.tls.MemberFiles;
import sys.storage.raftcluster.operator.workload.Ports;

/** Calls members at their pods' addresses: over TLS if the pod has a certificate, else HTTP. */
public final class AdminNodes implements Nodes, AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);

  /** An HTTP client that is idle for longer than this belongs to a replaced certificate. */
  private static final Duration IDLE = Duration.ofMinutes(5);

  private final HttpClient http = builder().build();
  private final Map<Authorization, Client> clients = new HashMap<>();
  private final int port;

  public AdminNodes() {
    this(Ports.ADMIN);
  }

  AdminNodes(int port) {
    this.port = port;
  }

  /** The authorities that an HTTP client trusts and the certificate it presents, per cluster. */
  private record Authorization(
      List<X509Certificate> authorities, Optional<X509Certificate> identity) {

    static Authorization of(MemberAccess access) {
      return new Authorization(
          access.authorities(), access.identity().map(MemberFiles::certificate));
    }
  }

  private record Client(HttpClient http, MemberTrust trust, long used) {}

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
      MemberAccess access,
      AdminSecrets secrets)
      implements Nodes {

    @Override
    public AdminApi at(String address) {
      boolean certified = tls.isPresent() && access.hosts().containsKey(address);
      String host = address.contains(":") ? "[" + address + "]" : address;
      return new AdminClient(
          certified ? tls.get() : plain,
          URI.create((certified ? "https://" : "http://") + host + ":" + port),
          ANSWER_TIMEOUT,
          secrets);
    }

    @Override
    public Nodes with(AdminSecrets others) {
      return new Cluster(plain, tls, port, access, others);
    }
  }

  @Override
  public AdminApi at(String address) {
    return over(MemberAccess.PLAIN).at(address);
  }

  @Override
  public Nodes with(AdminSecrets secrets) {
    return over(MemberAccess.PLAIN).with(secrets);
  }

  @Override
  public Nodes over(MemberAccess access) {
    return new Cluster(http, client(access), port, access, AdminSecrets.NONE);
  }

  private Optional<HttpClient> client(MemberAccess access) {
    return access.hosts().isEmpty() ? Optional.empty() : Optional.of(tls(access));
  }

  private synchronized HttpClient tls(MemberAccess access) {
    long now = System.nanoTime();
    var key = Authorization.of(access);
    Client known = clients.get(key);
    if (known == null) {
      dropIdle(now);
      known = make(access, now);
    }
    known.trust.expect(access.hosts());
    clients.put(key, new Client(known.http, known.trust, now));
    return known.http;
  }

  private static Client make(MemberAccess access, long now) {
    try {
      var trust = new MemberTrust(access.authorities());
      return new Client(builder().sslContext(trust.context(access)).build(), trust, now);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the members' certificates cannot be used", e);
    }
  }

  private void dropIdle(long now) {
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
