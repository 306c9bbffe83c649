package sys.storage.raft.backup.encryption;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import java.security.GeneralSecurityException;
import java.security.KeyPair;

/** A new age key. */
public record TestKey(String secret, String recipient) {

  public static TestKey generate() {
    try {
      KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
      return new TestKey(pair.getPrivate().toString(), pair.getPublic().toString());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What {@code age-keygen} writes. */
  public String text() {
    return "# created: 2027-01-01T00:00:00Z\n# public key: %s\n%s\n".formatted(recipient, secret);
  }
}
