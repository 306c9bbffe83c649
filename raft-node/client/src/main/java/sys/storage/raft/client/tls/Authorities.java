package sys.storage.raft.client.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import sys.storage.raft.client.settings.UserText;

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
      String text = UserText.decode(pem.readAllBytes(), StandardCharsets.ISO_8859_1);
      return trustManagers(Certificates.parse("the input", text), Optional.empty());
    } catch (UnusableFileException | GeneralSecurityException e) {
      throw new CertificateException(e.getMessage(), e);
    }
  }

  /**
   * Returns trust managers for one or more CAs.
   *
   * @param time when certificates must be valid; if empty, at the time of each handshake
   */
  static TrustManager[] trustManagers(List<X509Certificate> authorities, Optional<Instant> time)
      throws GeneralSecurityException {
    var trust = TrustManagerFactory.getInstance("PKIX");
    if (time.isPresent()) {
      trust.init(new CertPathTrustManagerParameters(parameters(authorities, time.get())));
    } else {
      trust.init(store(authorities)); // This form obeys the JVM's settings for revocation checks.
    }
    return trust.getTrustManagers();
  }

  static PKIXBuilderParameters parameters(List<X509Certificate> authorities, Instant time)
      throws GeneralSecurityException {
    var parameters = new PKIXBuilderParameters(store(authorities), null);
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(time));
    return parameters;
  }

  /** Returns a key store in memory that contains the given CAs. */
  static KeyStore store(List<X509Certificate> authorities) throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new KeyStoreException("cannot create an empty key store", e);
    }
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    return store;
  }
}
