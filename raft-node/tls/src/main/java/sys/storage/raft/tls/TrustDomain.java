package sys.storage.raft.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TrustedAuthorities;

/**
 * One set of trusted CAs, with the TLS sessions that rest on it. Thread-safe.
 *
 * <p>TLS checks no certificate when it resumes a session, and a single ticket cannot be withdrawn.
 * The context is therefore replaced once any chain that it has accepted expires. All callers then
 * make a full handshake, in which they can present a renewed certificate.
 */
final class TrustDomain {

  /** A client that reconnects within this time can skip the exchange of certificates. */
  private static final int SESSION_SECONDS = 3_600;

  private final MemberCredentials credentials;
  private final TrustedAuthorities authorities;
  private final InstantSource clock;
  private SSLContext context;
  private Instant resumableUntil = Instant.MAX;

  TrustDomain(MemberCredentials credentials, List<X509Certificate> trusted, InstantSource clock) {
    this.credentials = credentials;
    this.authorities = new TrustedAuthorities(trusted);
    this.clock = clock;
    this.context = newContext();
  }

  private SSLContext newContext() {
    SSLContext created = credentials.context(new DatedTrust(authorities, clock));
    created.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
    return created;
  }

  /** Returns the context for a new connection. */
  synchronized SSLContext context() {
    if (clock.instant().isAfter(resumableUntil)) {
      context = newContext();
      resumableUntil = Instant.MAX;
    }
    return context;
  }

  /** Verifies the chain of a session, and returns the last moment at which it is valid. */
  Instant admit(List<X509Certificate> chain) throws CertificateException {
    Instant end = Instant.MIN;
    try {
      end = authorities.validUntil(chain, clock.instant());
      return end;
    } finally {
      stopResumingAfter(end);
    }
  }

  private synchronized void stopResumingAfter(Instant end) {
    if (end.isBefore(resumableUntil)) {
      resumableUntil = end;
    }
  }
}
