package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Signs the certificates of one cluster's members, or those of its users. */
record CertificateAuthority(X509Certificate certificate, PrivateKey key) {

  /** The name of the entry that holds the private key in the authority's Secret. */
  static final String KEY = "ca.key";

  static final Duration LIFETIME = Duration.ofDays(3650);

  /** How long a member's certificate is valid. */
  static final Duration MEMBER_LIFETIME = Duration.ofDays(90);

  /** Certificates are backdated by this much, because the members' clocks may be behind. */
  private static final Duration EARLIER = Duration.ofHours(1);

  private static final int SERIAL_BYTES = 16;
  private static final int MARK_BYTES = 4;
  private static final SecureRandom RANDOM = new SecureRandom();

  static CertificateAuthority draw(String cluster, Instant now) {
    KeyPair keys = keys();
    // Each authority gets a unique name, because a member may trust two of them for a while.
    var name =
        new X500Principal(
            "CN=%s authority %s"
                .formatted(cluster, HexFormat.of().formatHex(random(new byte[MARK_BYTES]))));
    try {
      var builder = builder(name, name, keys, now, LIFETIME);
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return new CertificateAuthority(sign(builder, keys.getPrivate()), keys.getPrivate());
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(
          "the certificate authority of %s cannot be created".formatted(cluster), e);
    }
  }

  /** Reads the authority's Secret; empty when its contents are invalid. */
  static Optional<CertificateAuthority> of(Secret secret) {
    try {
      X509Certificate certificate =
          Certificates.parse(
                  TlsFiles.AUTHORITY, SecretTexts.read(secret, TlsFiles.AUTHORITY).orElse(""))
              .getFirst();
      PrivateKey key =
          PrivateKeys.parse(SecretTexts.read(secret, KEY).orElse(""), certificate.getPublicKey());
      return new MemberKeyMaterial(List.of(certificate), key, List.of()).belongTogether()
          ? Optional.of(new CertificateAuthority(certificate, key))
          : Optional.empty();
    } catch (UnusableFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether the authority stays valid for the whole lifetime of a certificate that it signs now.
   */
  boolean mayGoOn(Instant now) {
    return certificate.getBasicConstraints() >= 0
        && !now.plus(MEMBER_LIFETIME).isAfter(certificate.getNotAfter().toInstant())
        && !now.isBefore(certificate.getNotBefore().toInstant());
  }

  /** Generates a key and signs one certificate for all members of the cluster. */
  MemberKeyMaterial sign(String cluster, List<String> names, Instant now) {
    return sign(new X500Principal("CN=%s members".formatted(cluster)), names, now);
  }

  /** Generates a key and signs its certificate. Without host names, only a client can use it. */
  MemberKeyMaterial sign(X500Principal subject, List<String> names, Instant now) {
    KeyPair keys = keys();
    try {
      var builder =
          builder(certificate.getSubjectX500Principal(), subject, keys, now, MEMBER_LIFETIME);
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
      builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
      builder.addExtension(
          Extension.extendedKeyUsage,
          false,
          names.isEmpty()
              ? new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)
              : new ExtendedKeyUsage(
                  new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                  }));
      builder.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate));
      if (!names.isEmpty()) {
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(
                names.stream()
                    .map(CertificateAuthority::alternativeName)
                    .toArray(GeneralName[]::new)));
      }
      return new MemberKeyMaterial(
          List.of(sign(builder, key)), keys.getPrivate(), List.of(certificate));
    } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
      throw new IllegalStateException(
          "the certificate of %s cannot be signed".formatted(subject), e);
    }
  }

  private static GeneralName alternativeName(String host) {
    return new GeneralName(
        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  Instant createdAt() {
    return certificate.getNotBefore().toInstant().plus(EARLIER);
  }

  /**
   * A certificate is renewed with a third of its lifetime left, which leaves time to fix errors.
   */
  static boolean isFresh(X509Certificate certificate, Instant now) {
    Instant start = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    return !now.isBefore(start)
        && now.isBefore(end.minus(Duration.between(start, end).dividedBy(3)));
  }

  static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
    PublicKey signer = authority.getPublicKey();
    return SignatureCache.holds(() -> verifies(signer, certificate), signer, certificate);
  }

  private static boolean verifies(PublicKey signer, X509Certificate certificate) {
    try {
      certificate.verify(signer);
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  Map<String, String> texts() {
    return Map.of(TlsFiles.AUTHORITY, Pem.of(List.of(certificate)), KEY, Pem.of(key));
  }

  private static JcaX509v3CertificateBuilder builder(
      X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Duration lifetime)
      throws GeneralSecurityException, IOException {
    Instant start = now.truncatedTo(ChronoUnit.SECONDS);
    var builder =
        new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(1, random(new byte[SERIAL_BYTES])),
            Date.from(start.minus(EARLIER)),
            Date.from(start.plus(lifetime)),
            subject,
            keys.getPublic());
    builder.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    return builder;
  }

  private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key)
      throws GeneralSecurityException, OperatorCreationException {
    return new JcaX509CertificateConverter()
        .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
  }

  private static KeyPair keys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK does not support the curve P-256", e);
    }
  }

  private static byte[] random(byte[] bytes) {
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** Names only the certificate, so that the key never appears in a log. */
  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }
}
