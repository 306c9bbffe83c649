package sys.storage.raft.client.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Lets a client trust a cluster's own certificate authority, which the JVM does not know. */
public final class Authorities {

  private Authorities() {}

  /**
   * Returns a context that trusts the given CAs, for {@code HttpClient.Builder.sslContext} and
   * {@code KvClient}.
   *
   * @param file CA certificates in PEM format, such as a cluster's {@code ca.crt}
   * @throws IOException if the file cannot be read or contains no certificate
   */
  public static SSLContext trust(Path file) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trustManagers(file), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("the JVM does not support TLS: " + e.getMessage(), e);
    }
  }

  /**
   * Returns trust managers for the CAs in a PEM file. Use them to build an {@link SSLContext} that
   * also presents a certificate.
   *
   * @throws IOException if the file cannot be read or contains no certificate
   */
  public static TrustManager[] trustManagers(Path file) throws IOException {
    try (InputStream pem = Files.newInputStream(file)) {
      return trustManagers(pem);
    } catch (CertificateException e) {
      throw new IOException("%s holds no certificates: %s".formatted(file, e.getMessage()), e);
    }
  }

  /**
   * Returns trust managers for the CAs in a stream of PEM data.
   *
   * @throws CertificateException if the stream contains no certificate
   */
  public static TrustManager[] trustManagers(InputStream pem)
      throws IOException, CertificateException {
    try {
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store(CertificateFactory.getInstance("X.509").generateCertificates(pem)));
      return trust.getTrustManagers();
    } catch (KeyStoreException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JVM lacks a standard security algorithm", e);
    }
  }

  private static KeyStore store(Collection<? extends Certificate> certificates)
      throws IOException, CertificateException, KeyStoreException, NoSuchAlgorithmException {
    if (certificates.isEmpty()) {
      throw new CertificateException("there is none");
    }
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    int number = 0;
    for (Certificate certificate : certificates) {
      store.setCertificateEntry("authority-" + number++, certificate);
    }
    return store;
  }
}
