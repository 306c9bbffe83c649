package sys.storage.raft.tls;

import java.security.Principal;
import java.util.Optional;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Extracts the user name from a client certificate. The user name is the common name. */
public final class CertificateUserNameExtractor {

  private CertificateUserNameExtractor() {}

  /**
   * Returns the last common name of a certificate's subject, as etcd does, or empty if the subject
   * has none. In Active Directory, an earlier common name is the user's container.
   */
  public static Optional<String> of(Principal subject) {
    try {
      for (Rdn part : new LdapName(subject.getName()).getRdns().reversed()) {
        Attribute names = part.toAttributes().get("CN");
        if (names != null && names.get(names.size() - 1) instanceof String name) {
          return Optional.of(name);
        }
      }
      return Optional.empty();
    } catch (NamingException e) {
      return Optional.empty();
    }
  }
}
