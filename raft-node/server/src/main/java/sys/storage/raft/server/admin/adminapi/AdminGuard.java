package sys.storage.raft.server.admin.adminapi;

import io.javalin.http.Context;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.http.ClientCertificates;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.tls.NodeTls;

/**
 * Decides who may call the admin API. That API can read and destroy everything, so it never asks
 * for less than the client ports do, even if the member has no admin secret.
 */
final class AdminGuard {

  private final AdminAuthenticator secrets;
  private final PortContext context;
  private final RequestAuth users;

  AdminGuard(AdminAuthenticator secrets, PortContext context) {
    this.secrets = secrets;
    this.context = context;
    // Unlike the client ports, this one trusts no connection.
    this.users =
        new RequestAuth(
            context.cluster().state(),
            context.passwords(),
            context.tokens(),
            context.entrance().withoutTrust());
  }

  /**
   * Checks a request before its route handles it.
   *
   * @throws ProblemException if the caller is refused
   */
  void check(Context request) {
    if (secrets.knows(request)) {
      return;
    }
    if (secrets.hasFile()) {
      throw ProblemException.unauthorized(
          "the admin API requires a secret: send the header '%s: %s SECRET'"
              .formatted(AdminSecrets.HEADER, AdminSecrets.SCHEME));
    }
    boolean hasRootPassword = !secrets.secrets().values().isEmpty();
    if (!hasRootPassword && context.tls().filter(NodeTls::isRequired).isPresent()) {
      requireMember(request);
    } else if (context.cluster().state().rights().accounts().enabled()) {
      requireRoot(request);
    } else if (hasRootPassword) {
      throw rootRequired();
    }
  }

  private void requireRoot(Context request) {
    if (request.header(AdminSecrets.HEADER) == null) {
      throw rootRequired();
    }
    users.requireRoot(request);
  }

  private static ProblemException rootRequired() {
    return ProblemException.unauthorized(
        "the admin API requires root's password: set RAFT_ROOT_PASSWORD for a command, or use curl -u root");
  }

  private void requireMember(Context request) {
    if (ClientCertificates.of(request.req()).filter(this::isOfMember).isEmpty()) {
      throw ProblemException.unauthorized(
          "the admin API requires the certificate of one of the cluster's members: pass --tls-dir to a command, or --cert and --key to curl");
    }
  }

  /**
   * The members' CA may also certify users, so the certificate must cover a member's host. A blank
   * member knows no hosts, and has no data either.
   */
  private boolean isOfMember(X509Certificate certificate) {
    RaftNode node = context.cluster().node();
    Stream<MemberId> others =
        node.view().stream().flatMap(it -> it.status().configuration().members().stream());
    return node.clusterId().isEmpty()
        || Stream.concat(Stream.of(node.self()), others)
            .map(member -> context.addresses().peer(member).getHost())
            .anyMatch(host -> CertificateNames.cover(certificate, host));
  }
}
