package sys.storage.raft.node.http;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import sys.storage.raft.node.tls.CertificateUserNameExtractor;

/** What a request on the client port presents to identify its user. */
sealed interface Credentials {

  String BASIC = "Basic ";
  String BEARER = "Bearer ";

  record None() implements Credentials {}

  record Malformed() implements Credentials {}

  record Certificate(String user) implements Credentials {}

  record Token(String token) implements Credentials {}

  record Password(String user, String password) implements Credentials {}

  /** Reads an {@code Authorization} header. The certificate counts only without that header. */
  static Credentials of(
      Optional<String> authorization, Supplier<Optional<X509Certificate>> certificate) {
    if (authorization.isEmpty()) {
      return certificate
          .get()
          .flatMap(shown -> CertificateUserNameExtractor.of(shown.getSubjectX500Principal()))
          .<Credentials>map(Certificate::new)
          .orElseGet(None::new);
    }
    String shown = authorization.get();
    if (shown.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return new Token(shown.substring(BEARER.length()));
    }
    return shown.regionMatches(true, 0, BASIC, 0, BASIC.length())
        ? basic(shown.substring(BASIC.length()).strip())
        : new Malformed();
  }

  private static Credentials basic(String encoded) {
    try {
      String login = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
      int colon = login.indexOf(':');
      return colon < 0
          ? new Malformed()
          : new Password(login.substring(0, colon), login.substring(colon + 1));
    } catch (IllegalArgumentException _) {
      return new Malformed();
    }
  }
}
