package sys.storage.raft.node.jetty;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.Problem;
import sys.storage.raft.node.http.ClientCertificates;
import sys.storage.raft.node.http.ProblemRenderer;
import sys.storage.raft.node.problem.ProblemException;
import sys.storage.raft.node.tls.PortTls;

/**
 * Rejects a plain-text request if the node requires TLS. Rejects a TLS request without a client
 * certificate if the node requires certificates. Health checks are exempt, so that kubelets can
 * probe the node.
 */
final class TlsRequirementHandler extends Handler.Wrapper {

  private final PortTls tls;

  TlsRequirementHandler(PortTls tls) {
    this.tls = tls;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Optional<ProblemException> refusal =
        RequestTraits.isHealthCheck(request) ? Optional.empty() : refusal(request);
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

  private Optional<ProblemException> refusal(Request request) {
    if (!ClientCertificates.isSecure(request)) {
      return tls.refusesPlainText()
          ? Optional.of(
              ProblemException.badRequest(
                  "this member requires TLS for everything except health checks: use an https URL"))
          : Optional.empty();
    }
    return tls.asksClients() && ClientCertificates.of(request).isEmpty()
        ? Optional.of(
            ProblemException.unauthorized(
                "this member requires a client certificate: connect with one that a CA of"
                    + " the cluster has signed"))
        : Optional.empty();
  }
}
