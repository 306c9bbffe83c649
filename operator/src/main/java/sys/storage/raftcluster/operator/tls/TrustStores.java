package sys.storage.raftcluster.operator.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collection;

/** Converts authorities into the key stores that the JDK requires. */
public final class TrustStores {

  private TrustStores() {}

  public static KeyStore of(Collection<X509Certificate> authorities)
      throws GeneralSecurityException {
    KeyStore store = empty();
    int number = 0;
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("authority-" + number++, authority);
    }
    return store;
  }

  /** Returns an empty in-memory key store. */
  static KeyStore empty() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new GeneralSecurityException("nothing is read", e);
    }
    return store;
  }
}
