package sys.storage.raftcluster.operator.tls;

/**
 * Why the members do not get the requested certificate.
 *
 * @param reason a Kubernetes reason in CamelCase
 * @param text names the cause and the next step
 */
public record CertificateRefusal(String reason, String text) {}
