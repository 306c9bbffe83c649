package sys.storage.raft.node.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/** Parses private keys in the common PEM formats: PKCS#8, PKCS#1 and OpenSSL's EC format. */
final class PrivateKeys {

  private static final byte[] PROBE = {1, 2, 3};

  /** Matches a file that consists of a single unencrypted PKCS#8 key. */
  private static final Pattern PKCS8 =
      Pattern.compile("\\s*-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----\\s*");

  private PrivateKeys() {}

  /**
   * Parses a private key.
   *
   * @param file the source of the text, for error messages
   * @param open the public key. It supplies the curve, which some tools omit from the private key
   */
  static PrivateKey parse(Path file, String pem, PublicKey open) throws TlsFilesException {
    Optional<PrivateKey> quick = pkcs8(pem, open);
    return quick.isPresent() ? quick.get() : ofAnyForm(file, pem, open);
  }

  /**
   * Parses PKCS#8, the format that the operator writes, with the JDK alone. This avoids loading
   * Bouncy Castle, whose signed JAR takes half a second to verify at startup.
   */
  private static Optional<PrivateKey> pkcs8(String pem, PublicKey open) {
    Matcher block = PKCS8.matcher(pem);
    if (!block.matches()) {
      return Optional.empty();
    }
    try {
      byte[] key = Base64.getMimeDecoder().decode(block.group(1));
      return Optional.of(
          KeyFactory.getInstance(open.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(key)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty(); // Fall back to Bouncy Castle, which reports the error.
    }
  }

  private static PrivateKey ofAnyForm(Path file, String pem, PublicKey open)
      throws TlsFilesException {
    try (var parser = new PEMParser(new StringReader(pem))) {
      for (Object found = parser.readObject(); found != null; found = parser.readObject()) {
        switch (found) {
          case PrivateKeyInfo key -> {
            return new JcaPEMKeyConverter().getPrivateKey(key);
          }
          case PEMKeyPair pair -> {
            return new JcaPEMKeyConverter().getPrivateKey(whole(pair.getPrivateKeyInfo(), open));
          }
          case PEMEncryptedKeyPair _, PKCS8EncryptedPrivateKeyInfo _ ->
              throw new TlsFilesException(
                  file, "is protected by a password: provide the key without one");
          default -> {} // For example, the EC parameters that precede the key.
        }
      }
    } catch (TlsFilesException e) {
      throw e;
    } catch (IOException | IllegalStateException | IllegalArgumentException e) {
      throw new TlsFilesException(
          file,
          "contains no complete private key (%s): replace the file".formatted(e.getMessage()));
    }
    throw new TlsFilesException(
        file, "contains no private key: provide one in PEM format (PKCS#8, PKCS#1 or EC)");
  }

  private static PrivateKeyInfo whole(PrivateKeyInfo key, PublicKey open) throws IOException {
    return key.getPrivateKeyAlgorithm().getParameters() == null
        ? new PrivateKeyInfo(
            SubjectPublicKeyInfo.getInstance(open.getEncoded()).getAlgorithm(),
            key.parsePrivateKey())
        : key;
  }

  /** Returns whether the keys form a pair, by verifying a test signature. */
  static boolean belongTogether(PrivateKey key, PublicKey open) {
    try {
      var signature = Signature.getInstance(algorithm(key));
      signature.initSign(key);
      signature.update(PROBE);
      byte[] signed = signature.sign();
      signature.initVerify(open);
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false; // For example, the keys use different algorithms.
    }
  }

  private static String algorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> key.getAlgorithm(); // EdDSA keys and signatures share the algorithm name.
    };
  }
}
