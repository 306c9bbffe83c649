package sys.storage.raft.client.tls;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import sys.storage.raft.client.tls.UnusableFileException.Reason;

/**
 * Reads private keys in the PEM formats PKCS#8, PKCS#1 and SEC 1. The JDK parses all three, so that
 * applications which use the client need no cryptography library.
 */
public final class PrivateKeys {

  private static final byte[] PROBE = {1, 2, 3};
  private static final char[] NO_PASSWORD = {};

  private static final byte[] DER_ZERO = {2, 1, 0};
  private static final int DER_OCTETS = 0x04;
  private static final int DER_SEQUENCE = 0x30;
  private static final int DER_LONG_LENGTH = 0x80;

  private PrivateKeys() {}

  /**
   * Parses the first private key of a {@code tls.key}. See also {@link #belongTogether}.
   *
   * @param certified the certificate's public key, which supplies the algorithm and the curve
   * @throws UnusableFileException if the text has no unencrypted key for that algorithm
   */
  public static PrivateKey parse(String pem, PublicKey certified) throws UnusableFileException {
    List<byte[]> keys =
        PemBlocks.in(pem, label -> label.endsWith("PRIVATE KEY") && !label.contains("ENCRYPTED"));
    if (keys.isEmpty()) {
      throw new UnusableFileException(
          TlsFiles.KEY,
          Reason.INVALID,
          pem.contains("ENCRYPTED")
              ? "is protected by a password: provide the key without one"
              : "contains no complete private key: provide one in PEM format (PKCS#8, PKCS#1 or EC)");
    }
    return fromPkcs8(keys.getFirst(), certified)
        .or(() -> fromPkcs8(toPkcs8(keys.getFirst(), certified), certified))
        .orElseThrow(PrivateKeys::mismatch);
  }

  /**
   * Parses the private key of a certificate.
   *
   * @throws UnusableFileException also if the key belongs to another certificate
   */
  public static PrivateKey of(X509Certificate certificate, String pem)
      throws UnusableFileException {
    PrivateKey key = parse(pem, certificate.getPublicKey());
    if (!belongTogether(key, certificate.getPublicKey())) {
      throw mismatch();
    }
    return key;
  }

  private static UnusableFileException mismatch() {
    return new UnusableFileException(
        TlsFiles.KEY,
        Reason.KEY_MISMATCH,
        "does not match the first certificate in tls.crt, or has an unsupported algorithm or curve:"
            + " update tls.crt and tls.key together");
  }

  private static Optional<PrivateKey> fromPkcs8(byte[] key, PublicKey certified) {
    try {
      return Optional.of(
          KeyFactory.getInstance(certified.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(key)));
    } catch (GeneralSecurityException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Puts a PKCS#1 or SEC 1 key into the envelope of RFC 5208: version, algorithm and key. The
   * algorithm is the first element of the encoded public key.
   */
  private static byte[] toPkcs8(byte[] key, PublicKey certified) {
    byte[] info = certified.getEncoded();
    int start = 2 + Math.max(0, Byte.toUnsignedInt(info[1]) - DER_LONG_LENGTH);
    int end = start + 2 + Byte.toUnsignedInt(info[start + 1]);
    return der(DER_SEQUENCE, DER_ZERO, Arrays.copyOfRange(info, start, end), der(DER_OCTETS, key));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length >= DER_LONG_LENGTH) {
      out.write(DER_LONG_LENGTH + lengthBytes);
    }
    for (int i = lengthBytes - 1; i >= 0; i--) {
      out.write(length >>> (i * Byte.SIZE));
    }
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** Returns whether the keys form a pair, by verifying a test signature. */
  public static boolean belongTogether(PrivateKey key, PublicKey certified) {
    try {
      var signature = Signature.getInstance(signatureAlgorithm(key));
      signature.initSign(key);
      signature.update(PROBE);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (GeneralSecurityException | RuntimeException e) {
      return false; // The keys use different algorithms, or one has impossible numbers.
    }
  }

  private static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> key.getAlgorithm(); // EdDSA keys and signatures share the algorithm name.
    };
  }

  /**
   * Returns key managers that present a certificate.
   *
   * @param chain in the order of {@link Certificates#chain(List)}
   */
  public static KeyManager[] keyManagers(PrivateKey key, List<X509Certificate> chain)
      throws GeneralSecurityException {
    KeyStore store = Authorities.store(List.of());
    store.setKeyEntry("member", key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NO_PASSWORD);
    return keys.getKeyManagers();
  }
}
