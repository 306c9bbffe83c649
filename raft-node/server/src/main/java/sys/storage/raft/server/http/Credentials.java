package sys.storage.raft.server.http;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.tls.CertificateUserNameExtractor;

/** What a request on the client port presents to identify its user. */
sealed interface Credentials {

  String BASIC = "Basic ";
  String BEARER = "Bearer ";

  record None() implements Credentials {}

  record Malformed() implements Credentials {}

  record Certificate(String user) implements Credentials {}

  record Token(String token) implements Credentials {}

  record Password(String user, String password) implements Credentials {}

  /** See {@link Entrance#trusts}. */
  record TrustedConnection() implements Credentials {}

  static Credentials of(X509Certificate certificate) {
    return CertificateUserNameExtractor.of(certificate.getSubjectX500Principal())
        .<Credentials>map(Certificate::new)
        .orElseGet(None::new);
  }

  /** Reads an {@code Authorization} header. */
  static Credentials of(String shown) {
    if (shown.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      String token = shown.substring(BEARER.length());
      return RootPassword.inSecret(token)
          .<Credentials>map(root -> new Password(Accounts.ROOT, root.text()))
          .orElseGet(() -> new Token(token));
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
