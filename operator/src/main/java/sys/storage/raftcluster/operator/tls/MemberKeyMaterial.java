package sys.storage.raftcluster.operator.tls;

import io.fabric8.kubernetes.api.model.Secret;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.PrivateKeys;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * The certificate that a member presents, its key, and the authorities that the member trusts.
 *
 * @param chain the member's certificate, followed by any intermediate certificates
 * @param key the private key of the first certificate
 * @param authorities the trusted authorities, without duplicates
 * @param clientAuthorities the authorities that may certify only clients
 */
public record MemberKeyMaterial(
    List<X509Certificate> chain,
    PrivateKey key,
    List<X509Certificate> authorities,
    List<X509Certificate> clientAuthorities) {

  public MemberKeyMaterial {
    chain = List.copyOf(chain);
    authorities = List.copyOf(new LinkedHashSet<>(authorities));
    clientAuthorities = List.copyOf(clientAuthorities);
  }

  /** Creates files without a separate authority for clients. */
  MemberKeyMaterial(
      List<X509Certificate> chain, PrivateKey key, List<X509Certificate> authorities) {
    this(chain, key, authorities, List.of());
  }

  /** Reads the files of a Secret; empty when they are incomplete or invalid. */
  public static Optional<MemberKeyMaterial> of(Secret secret) {
    try {
      List<X509Certificate> chain = certificates(secret, TlsFiles.CERTIFICATE);
      String key = SecretTexts.read(secret, TlsFiles.KEY).orElse("");
      var files =
          new MemberKeyMaterial(
              chain,
              PrivateKeys.parse(key, chain.getFirst().getPublicKey()),
              certificates(secret, TlsFiles.AUTHORITY),
              clientAuthoritiesIn(secret));
      return Optional.of(files).filter(MemberKeyMaterial::belongTogether);
    } catch (UnusableFileException e) {
      return Optional.empty();
    }
  }

  private static List<X509Certificate> clientAuthoritiesIn(Secret secret) {
    try {
      return certificates(secret, TlsFiles.CLIENT_AUTHORITY);
    } catch (UnusableFileException absentOrInvalid) {
      return List.of();
    }
  }

  private static List<X509Certificate> certificates(Secret secret, String file)
      throws UnusableFileException {
    return Certificates.parse(file, SecretTexts.read(secret, file).orElse(""));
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
    PublicKey certified = certificate().getPublicKey();
    return SignatureCache.holds(() -> PrivateKeys.belongTogether(key, certified), key, certified);
  }

  /** Returns the same certificate and key with other trusted authorities. */
  MemberKeyMaterial trusting(List<X509Certificate> others) {
    return new MemberKeyMaterial(chain, key, others, clientAuthorities);
  }

  /**
   * Returns the same files with other authorities for clients. An authority that moves there from
   * {@code ca.crt} is left out until the rotation has removed it from {@code ca.crt}, because
   * members refuse an authority that is in both files.
   */
  MemberKeyMaterial trustingClientsOf(List<X509Certificate> others) {
    return new MemberKeyMaterial(
        chain,
        key,
        authorities,
        others.stream()
            .filter(it -> !MemberCredentials.canCertifyMembers(it, chain, authorities))
            .toList());
  }

  /** Returns the given authorities, followed by the currently trusted ones. */
  List<X509Certificate> authoritiesAfter(List<X509Certificate> first) {
    var all = new ArrayList<>(first);
    all.addAll(authorities);
    return all;
  }

  /** Returns the contents of the files, keyed by file name. */
  public Map<String, String> texts() {
    var texts = new HashMap<String, String>();
    texts.put(TlsFiles.CERTIFICATE, Pem.of(chain));
    texts.put(TlsFiles.KEY, Pem.of(key));
    texts.put(TlsFiles.AUTHORITY, Pem.of(authorities));
    if (!clientAuthorities.isEmpty()) {
      texts.put(TlsFiles.CLIENT_AUTHORITY, Pem.of(clientAuthorities));
    }
    return Map.copyOf(texts);
  }

  /** Names only the certificate, so that the key never appears in a log. */
  @Override
  public String toString() {
    return "files of certificate %x, valid until %s"
        .formatted(certificate().getSerialNumber(), notAfter());
  }
}
