package sys.storage.raft.server.http.jetty;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.HttpRoute.Trait;

/** Looks up the {@linkplain Trait traits} of a request that has not been routed yet. */
final class RequestTraits {

  private RequestTraits() {}

  /**
   * Detects a WebSocket upgrade. Other upgrades do not count: Java's HTTP client, for example,
   * offers an upgrade to HTTP/2 with every request.
   */
  static boolean isWebSocket(Request request) {
    return request.getHeaders().contains(HttpHeader.UPGRADE, "websocket")
        && HttpRoute.has(canonicalPath(request), Trait.WEB_SOCKET);
  }

  static boolean isHealthCheck(Request request) {
    return HttpRoute.has(rawPath(request), Trait.HEALTH_CHECK);
  }

  static boolean needsNoTls(Request request) {
    return HttpRoute.has(rawPath(request), Trait.WITHOUT_TLS);
  }

  /** Routing uses the raw path too: {@code /kv/../health} names a key and is no health check. */
  private static String rawPath(Request request) {
    // The path is null in a CONNECT request.
    return String.valueOf(request.getHttpURI().getPath());
  }

  static boolean stays(Request request) {
    return HttpRoute.has(canonicalPath(request), Trait.STAYS);
  }

  private static String canonicalPath(Request request) {
    return String.valueOf(request.getHttpURI().getCanonicalPath());
  }
}
