package sys.storage.raftcluster.operator.tls;

import sys.storage.raftcluster.operator.pass.reason.Reason;

/**
 * Why the members do not get the requested certificate.
 *
 * @param text names the cause and the next step
 */
public record CertificateRefusal(Reason reason, String text) {}
