package sys.storage.raftcluster.operator.pass.observe;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;

/**
 * The TLS settings with which the operator calls the members of exactly one cluster.
 *
 * @param hosts the host name that each pod's certificate must cover, keyed by the pod's address; a
 *     pod that is not listed uses plain text
 * @param authorities the cluster's current and earlier certificate authorities. The earlier ones
 *     are still trusted, because a running member sees a new certificate only after a minute or two
 * @param identity the certificate that the operator presents to members that require one
 */
public record MemberTlsSettings(
    Map<String, String> hosts,
    List<X509Certificate> authorities,
    Optional<MemberKeyMaterial> identity) {

  /** The settings for a cluster whose members all use plain text. */
  public static final MemberTlsSettings PLAIN =
      new MemberTlsSettings(Map.of(), List.of(), Optional.empty());

  public MemberTlsSettings {
    hosts = Map.copyOf(hosts);
    authorities = List.copyOf(authorities);
  }
}
