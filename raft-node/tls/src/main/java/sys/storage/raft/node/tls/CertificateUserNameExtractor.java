package sys.storage.raft.node.tls;

import java.security.Principal;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Extracts the user name from a client certificate. The user name is the common name. */
public final class CertificateUserNameExtractor {

  private CertificateUserNameExtractor() {}

  /** Returns the common name of a certificate's subject, or empty if the subject has none. */
  public static Optional<String> of(Principal subject) {
    try {
      for (Rdn part : new LdapName(subject.getName()).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String name) {
          return Optional.of(name);
        }
      }
      return Optional.empty();
    } catch (InvalidNameException e) {
      return Optional.empty();
    }
  }
}
