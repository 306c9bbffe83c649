package sys.storage.raft.server.http.jetty;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.http.ClientCertificates;
import sys.storage.raft.server.http.ProblemRenderer;
import sys.storage.raft.tls.PortTls;

/**
 * Refuses the requests of other websites, plain text if the member requires TLS, and TLS without a
 * client certificate if it requires one.
 */
final class EntranceHandler extends Handler.Wrapper {

  private final Entrance entrance;
  private final Optional<PortTls> tls;

  /**
   * @param tls empty if the port accepts only plain text
   */
  EntranceHandler(Entrance entrance, Optional<PortTls> tls) {
    this.entrance = entrance;
    this.tls = tls;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Optional<ProblemException> refusal =
        refusalOfSite(request).or(() -> tls.flatMap(it -> refusalOfTls(request, it)));
    if (refusal.isEmpty()) {
      return super.handle(request, response, callback);
    }
    Problem problem = refusal.get().problem();
    response.setStatus(problem.status());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, ProblemRenderer.MEDIA_TYPE);
    if (!ClientCertificates.isSecure(request)) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
    }
    boolean typeAsUri = request.getHeaders().contains(HttpHeader.ACCEPT);
    response.write(true, ByteBuffer.wrap(ProblemRenderer.bytes(problem, typeAsUri)), callback);
    return true;
  }

  private Optional<ProblemException> refusalOfSite(Request request) {
    return entrance
        .otherSites()
        .refusal(
            name -> Optional.ofNullable(request.getHeaders().get(name)),
            request.getConnectionMetaData().getLocalSocketAddress(),
            ClientCertificates.isSecure(request))
        .map(why -> ProblemException.forbidden(Problem.FORBIDDEN, why));
  }

  private Optional<ProblemException> refusalOfTls(Request request, PortTls port) {
    if (RequestTraits.needsNoTls(request)) {
      return Optional.empty();
    }
    if (!ClientCertificates.isSecure(request)) {
      ConnectionMetaData ends = request.getConnectionMetaData();
      return port.refusesPlainText()
              && !entrance.trusts(ends.getRemoteSocketAddress(), ends.getLocalSocketAddress())
          ? Optional.of(ProblemException.badRequest(entrance.tlsRequired()))
          : Optional.empty();
    }
    return port.asksClients() && ClientCertificates.of(request).isEmpty()
        ? Optional.of(
            ProblemException.unauthorized(
                "this member requires a client certificate: connect with one that a CA of"
                    + " the cluster has signed. "
                    + entrance.loginAdvice()))
        : Optional.empty();
  }
}
