package sys.storage.raft.server.http;

import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletRequest;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/** Looks up the certificate that a client presented on its connection. */
public final class ClientCertificates {

  private ClientCertificates() {}

  /** Returns whether a request arrived over TLS. */
  public static boolean isSecure(Context request) {
    return isSecure(ServletContextRequest.getServletContextRequest(request.req()));
  }

  /** Returns whether a Jetty request arrived over TLS. */
  public static boolean isSecure(Request request) {
    return connection(request).isSecure();
  }

  /**
   * Returns the client's certificate, if any. The TLS engine passes a request on only while that
   * certificate is valid and trusted.
   */
  public static Optional<X509Certificate> of(HttpServletRequest request) {
    return of(ServletContextRequest.getServletContextRequest(request));
  }

  /** Returns the client certificate of a Jetty request, if any. */
  public static Optional<X509Certificate> of(Request request) {
    EndPoint.SslSessionData data = connection(request).getSslSessionData();
    if (data == null) {
      return Optional.empty();
    }
    try {
      return data.sslSession().getPeerCertificates()[0] instanceof X509Certificate certificate
          ? Optional.of(certificate)
          : Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  private static EndPoint connection(Request request) {
    return request.getConnectionMetaData().getConnection().getEndPoint();
  }
}
