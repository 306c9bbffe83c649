package sys.storage.raft.node.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;

/**
 * The TLS configuration that was loaded from one version of the files.
 *
 * @param context presents the certificate, and trusts only the configured CAs. New files get a new
 *     context, so that no session from the old files is resumed
 * @param certificate this member's certificate
 * @param clientCertificates whether clients must present a certificate too
 */
record LoadedTlsConfig(
    SSLContext context, X509Certificate certificate, TlsMode mode, boolean clientCertificates) {

  /**
   * A client that reconnects within this time can resume its TLS session, which skips the exchange
   * of certificates.
   */
  private static final int SESSION_SECONDS = 3_600;

  private static final char[] NO_PASSWORD = {};

  /**
   * Loads and validates the files.
   *
   * @throws TlsFilesException when a file is invalid, or the files do not match each other
   */
  static LoadedTlsConfig read(Path directory) throws TlsFilesException {
    Path certificateFile = directory.resolve(TlsFiles.CERTIFICATE);
    Path keyFile = directory.resolve(TlsFiles.KEY);
    X509Certificate[] chain = chain(certificateFile, text(certificateFile));
    PrivateKey key = PrivateKeys.parse(keyFile, text(keyFile), chain[0].getPublicKey());
    if (!PrivateKeys.belongTogether(key, chain[0].getPublicKey())) {
      throw new TlsFilesException(
          keyFile,
          ("does not match the first certificate in %s: replace both files with those from one"
                  + " Secret")
              .formatted(TlsFiles.CERTIFICATE));
    }
    checkTime(certificateFile, chain[0]);
    TrustManager[] trust = trust(directory.resolve(TlsFiles.AUTHORITY));
    checkTrusted(certificateFile, chain, trust);
    return new LoadedTlsConfig(
        context(key, chain, trust),
        chain[0],
        mode(directory.resolve(TlsFiles.MODE)),
        clientCertificates(directory.resolve(TlsFiles.CLIENT_CERTIFICATES)));
  }

  private static String text(Path file) throws TlsFilesException {
    try {
      return Files.readString(file, StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new TlsFilesException(
          file,
          "cannot be read (%s): the directory of --tls-dir needs %s, %s and %s"
              .formatted(
                  e.getClass().getSimpleName(),
                  TlsFiles.CERTIFICATE,
                  TlsFiles.KEY,
                  TlsFiles.AUTHORITY));
    }
  }

  static X509Certificate[] chain(Path file, String pem) throws TlsFilesException {
    X509Certificate[] chain;
    try {
      chain =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
              .toArray(X509Certificate[]::new);
    } catch (CertificateException e) {
      throw new TlsFilesException(
          file,
          "contains no complete certificate (%s): replace the file".formatted(e.getMessage()));
    }
    if (chain.length == 0) {
      throw new TlsFilesException(file, "contains no certificate: provide one in PEM format");
    }
    return chain;
  }

  private static void checkTime(Path file, X509Certificate certificate) throws TlsFilesException {
    Instant now = Instant.now();
    if (now.isAfter(certificate.getNotAfter().toInstant())) {
      throw new TlsFilesException(
          file, "expired at %s: renew it".formatted(certificate.getNotAfter().toInstant()));
    }
    if (now.isBefore(certificate.getNotBefore().toInstant())) {
      throw new TlsFilesException(
          file,
          "is not valid before %s: wait, or check the clock of this host"
              .formatted(certificate.getNotBefore().toInstant()));
    }
  }

  private static TrustManager[] trust(Path file) throws TlsFilesException {
    try {
      return Authorities.trustManagers(file);
    } catch (IOException e) {
      throw new TlsFilesException(
          file,
          "cannot be used (%s): put the CA certificates in this file".formatted(e.getMessage()));
    }
  }

  /**
   * Checks that the CAs accept the certificate for both server and client use. Members authenticate
   * each other in both directions, so every peer would reject a certificate that fails this check.
   */
  private static void checkTrusted(Path file, X509Certificate[] chain, TrustManager[] trust)
      throws TlsFilesException {
    try {
      for (TrustManager each : trust) {
        if (each instanceof X509TrustManager members) {
          members.checkServerTrusted(chain, "UNKNOWN");
          members.checkClientTrusted(chain, "UNKNOWN");
        }
      }
    } catch (CertificateException e) {
      throw new TlsFilesException(
          file,
          "would be refused by the other members (%s): have a CA in %s sign it for both servers"
                  .formatted(e.getMessage(), TlsFiles.AUTHORITY)
              + " and clients");
    }
  }

  private static SSLContext context(PrivateKey key, X509Certificate[] chain, TrustManager[] trust) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyManagers(key, chain), trust, null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support TLS", e);
    }
  }

  static KeyManager[] keyManagers(PrivateKey key, X509Certificate[] chain)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setKeyEntry("node", key, NO_PASSWORD, chain);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    return keys.getKeyManagers();
  }

  private static TlsMode mode(Path file) throws TlsFilesException {
    if (!Files.exists(file)) {
      return TlsMode.REQUIRED;
    }
    try {
      return TlsMode.of(text(file));
    } catch (IllegalArgumentException e) {
      throw new TlsFilesException(file, "is invalid: " + e.getMessage());
    }
  }

  private static boolean clientCertificates(Path file) throws TlsFilesException {
    if (!Files.exists(file)) {
      return false;
    }
    return switch (text(file).strip()) {
      case TlsFiles.REQUIRED -> true;
      case TlsFiles.OPTIONAL -> false;
      default ->
          throw new TlsFilesException(
              file,
              "is invalid: it must contain '%s' or '%s'"
                  .formatted(TlsFiles.REQUIRED, TlsFiles.OPTIONAL));
    };
  }

  /** Describes the configuration for the log. */
  @Override
  public String toString() {
    return "certificate of %s, valid until %s; mode %s%s"
        .formatted(
            certificate.getSubjectX500Principal(),
            certificate.getNotAfter().toInstant(),
            mode.wireName(),
            clientCertificates ? ", clients must present certificates" : "");
  }
}
