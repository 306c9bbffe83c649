package sys.storage.raftcluster.operator.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** Reads and writes certificates and keys in PEM format. */
final class Pem {

  private static final int LINE = 64;

  private Pem() {}

  /**
   * Parses all certificates in a text.
   *
   * @throws GeneralSecurityException when the text holds no certificate
   */
  static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
    List<X509Certificate> found =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(text.getBytes(UTF_8)))
            .stream()
            .map(X509Certificate.class::cast)
            .toList();
    if (found.isEmpty()) {
      throw new GeneralSecurityException("there is no certificate");
    }
    return found;
  }

  /**
   * Parses a private key in PKCS #8 or in the older RSA and EC formats.
   *
   * @throws GeneralSecurityException when the text holds no key, or an encrypted one; its message
   *     never quotes the text
   */
  static PrivateKey key(String text) throws GeneralSecurityException {
    try (var parser = new PEMParser(new StringReader(text))) {
      var converter = new JcaPEMKeyConverter();
      for (Object part = parser.readObject(); part != null; part = parser.readObject()) {
        if (part instanceof PrivateKeyInfo key) {
          return converter.getPrivateKey(key);
        }
        if (part instanceof PEMKeyPair pair) {
          return converter.getPrivateKey(pair.getPrivateKeyInfo());
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new GeneralSecurityException("the key cannot be read", e);
    }
    throw new GeneralSecurityException("there is no key without a password");
  }

  static String of(Collection<X509Certificate> certificates) {
    return certificates.stream()
        .map(certificate -> block("CERTIFICATE", encoded(certificate)))
        .collect(joining());
  }

  static String of(PrivateKey key) {
    return block("PRIVATE KEY", key.getEncoded());
  }

  private static byte[] encoded(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a parsed certificate cannot be encoded", e);
    }
  }

  private static String block(String kind, byte[] bytes) {
    return "-----BEGIN %s-----%n%s%n-----END %1$s-----%n"
        .formatted(kind, Base64.getMimeEncoder(LINE, "\n".getBytes(US_ASCII)).encodeToString(bytes))
        .replace("\r", "");
  }
}
