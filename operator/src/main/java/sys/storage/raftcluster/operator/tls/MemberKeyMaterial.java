package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The certificate that a member presents, its key, and the authorities that the member trusts.
 *
 * @param chain the member's certificate, followed by any intermediate certificates
 * @param key the private key of the first certificate
 * @param authorities the trusted authorities, without duplicates
 */
public record MemberKeyMaterial(
    List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {

  private static final byte[] SAMPLE = {1, 2, 3};

  public MemberKeyMaterial {
    chain = List.copyOf(chain);
    authorities = List.copyOf(new LinkedHashSet<>(authorities));
  }

  /** Reads the files of a Secret; empty when they are incomplete or invalid. */
  public static Optional<MemberKeyMaterial> of(Secret secret) {
    try {
      var files =
          new MemberKeyMaterial(
              Pem.certificates(SecretTexts.read(secret, TlsFiles.CERTIFICATE).orElse("")),
              Pem.key(SecretTexts.read(secret, TlsFiles.KEY).orElse("")),
              Pem.certificates(SecretTexts.read(secret, TlsFiles.AUTHORITY).orElse("")));
      return Optional.of(files).filter(MemberKeyMaterial::belongTogether);
    } catch (GeneralSecurityException e) {
      return Optional.empty();
    }
  }

  /**
   * Creates an authority and signs a certificate, for members that no operator manages.
   *
   * @param names the members' host names or IP addresses
   */
  public static MemberKeyMaterial selfSigned(String cluster, List<String> names, Instant now) {
    return CertificateAuthority.draw(cluster, now).sign(cluster, names, now);
  }

  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** When the member's certificate expires. */
  public Instant notAfter() {
    return certificate().getNotAfter().toInstant();
  }

  /** Whether the key matches the certificate, which is tested by signing and verifying a sample. */
  boolean belongTogether() {
    return SignatureCache.holds(this::isSignatureGood, key, certificate().getPublicKey());
  }

  private boolean isSignatureGood() {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC", "ECDSA" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(certificate().getPublicKey());
      signature.update(SAMPLE);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Returns the same certificate and key with other trusted authorities. */
  MemberKeyMaterial trusting(List<X509Certificate> others) {
    return new MemberKeyMaterial(chain, key, others);
  }

  /** Returns the given authorities, followed by the currently trusted ones. */
  List<X509Certificate> authoritiesAfter(List<X509Certificate> first) {
    var all = new ArrayList<>(first);
    all.addAll(authorities);
    return all;
  }

  /** Returns the contents of the files, keyed by file name. */
  public Map<String, String> texts() {
    return Map.of(
        TlsFiles.CERTIFICATE,
        Pem.of(chain),
        TlsFiles.KEY,
        Pem.of(key),
        TlsFiles.AUTHORITY,
        Pem.of(authorities));
  }

  /** Names only the certificate, so that the key never appears in a log. */
  @Override
  public String toString() {
    return "files of certificate %x, valid until %s"
        .formatted(certificate().getSerialNumber(), notAfter());
  }
}
