package sys.storage.harness.lab.livepage;

import com.sun.net.httpserver.Headers;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Access control for the server on 127.0.0.1. Any web page can send requests to that address. With
 * a host name that resolves to 127.0.0.1, the page could also read the responses (DNS rebinding).
 * The server's address therefore contains a secret, and the {@code Host} and {@code Origin} headers
 * must match that address.
 *
 * @param secret the first segment of every path
 */
record Gate(int port, String secret) {

  private static final int SECRET_BYTES = 18;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  /** Why a request is refused. */
  record Refusal(int status, String why) {}

  /** Creates a gate with a new random secret. */
  static Gate onPort(int port) {
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    return new Gate(port, Base64.getUrlEncoder().withoutPadding().encodeToString(secret));
  }

  /** Returns the address of the page, including the secret. */
  URI address() {
    return URI.create("http://127.0.0.1:%d/%s/".formatted(port, secret));
  }

  /** Returns why a request is refused, or empty if the request loads the page or comes from it. */
  Optional<Refusal> refuse(Headers headers, URI request) {
    Set<String> hosts = Set.of("127.0.0.1:" + port, "localhost:" + port);
    List<String> host = headers.getOrDefault("Host", List.of());
    if (host.size() != 1 || !hosts.contains(host.getFirst())) {
      return Optional.of(new Refusal(FORBIDDEN, "this server answers to 127.0.0.1 alone"));
    }
    String own = "http://" + host.getFirst();
    if (!headers.getOrDefault("Origin", List.of(own)).equals(List.of(own))) {
      return Optional.of(new Refusal(FORBIDDEN, "this server answers to its own page alone"));
    }
    return hasSecret(request)
        ? Optional.empty()
        : Optional.of(
            new Refusal(NOT_FOUND, "open the whole address that bin/lab live has printed"));
  }

  private boolean hasSecret(URI request) {
    String path = String.valueOf(request.getRawPath());
    int end = path.indexOf('/', 1);
    return end > 0
        && MessageDigest.isEqual(
            path.substring(1, end).getBytes(StandardCharsets.UTF_8),
            secret.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the part of the path that follows the secret. */
  String file(URI request) {
    return request.getRawPath().substring(secret.length() + 2);
  }
}
