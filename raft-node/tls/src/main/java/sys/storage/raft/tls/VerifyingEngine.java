package sys.storage.raft.tls;

import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS engine of every port. It decrypts a caller's bytes only while the caller's chain is valid
 * and trusted, so no protocol above it needs a check of its own. A record costs a look at the
 * clock, because a verdict holds until the chain expires or the CAs change.
 *
 * <p>An outgoing connection is verified only when it opens, since the called member cannot show a
 * renewed certificate on it. A member whose certificate has lapsed is cut off all the same: it
 * sends its Raft messages as a caller.
 */
public final class VerifyingEngine extends ForwardingEngine {

  private static final Logger log = LoggerFactory.getLogger(VerifyingEngine.class);

  private final Supplier<TrustDomain> trust;
  private final InstantSource clock;
  private final BiConsumer<X509Certificate, Instant> inUse;
  private volatile Verdict verdict;

  /** The chain is empty during the handshake, and if the caller has presented none. */
  private record Verdict(
      SSLSession session,
      TrustDomain trust,
      List<X509Certificate> chain,
      long untilMillis,
      boolean refused) {}

  /**
   * @param trust supplies the CAs that are in force
   * @param inUse receives the accepted certificate and the end of its chain, repeatedly
   */
  VerifyingEngine(
      SSLEngine engine,
      Supplier<TrustDomain> trust,
      InstantSource clock,
      BiConsumer<X509Certificate, Instant> inUse) {
    super(engine);
    this.trust = trust;
    this.clock = clock;
    this.inUse = inUse;
    this.verdict = new Verdict(engine.getSession(), trust.get(), List.of(), Long.MAX_VALUE, false);
  }

  @Override
  public SSLEngineResult unwrap(ByteBuffer source, ByteBuffer[] targets, int offset, int length)
      throws SSLException {
    if (current().refused()) {
      throw new SSLPeerUnverifiedException("the certificate has expired or is no longer trusted");
    }
    return engine.unwrap(source, targets, offset, length);
  }

  @Override
  public SSLEngineResult wrap(ByteBuffer[] sources, int offset, int length, ByteBuffer target)
      throws SSLException {
    if (hasNewSession(verdict)) {
      verify(); // The domain must know of a session before the session's ticket leaves.
    }
    return engine.wrap(sources, offset, length, target);
  }

  /**
   * Returns whether the port must close the connection. A port asks every second, because a caller
   * that only listens, such as a watch, sends nothing that could be refused. Thread-safe.
   */
  public boolean hasLapsed() {
    Verdict now = current();
    report(now);
    return now.refused();
  }

  private Verdict current() {
    if (isOutdated(verdict)) {
      verify();
    }
    return verdict;
  }

  @SuppressWarnings("ReferenceEquality") // Sessions are equal by their IDs, which may be empty.
  private boolean hasNewSession(Verdict last) {
    return last.session() != engine.getSession();
  }

  private boolean isOutdated(Verdict last) {
    if (last.refused()) {
      return false;
    }
    return hasNewSession(last)
        || (!last.chain().isEmpty()
            && (!last.trust().equals(trust.get()) || clock.millis() > last.untilMillis())
            && !engine.getUseClientMode());
  }

  private synchronized void verify() {
    if (!isOutdated(verdict)) {
      return;
    }
    SSLSession session = engine.getSession();
    if (verdict.chain().isEmpty() && engine.getHandshakeSession() != null) {
      return; // With TLS 1.3, the JDK shows the session before the caller has sent its chain.
    }
    TrustDomain domain = trust.get();
    List<X509Certificate> chain = chainOf(session);
    try {
      long until = chain.isEmpty() ? Long.MAX_VALUE : domain.admit(chain).toEpochMilli();
      verdict = new Verdict(session, domain, chain, until, false);
      report(verdict);
    } catch (CertificateException e) {
      verdict = new Verdict(session, domain, chain, 0, true);
      log.info(
          "closing a connection of '{}', whose certificate has expired or is no longer trusted"
              + " ({}). It must connect again with a valid one",
          ClientCertificateWatch.subject(chain.getFirst()),
          e.getMessage());
    }
  }

  private void report(Verdict now) {
    if (!now.refused() && !now.chain().isEmpty()) {
      inUse.accept(now.chain().getFirst(), Instant.ofEpochMilli(now.untilMillis()));
    }
  }

  private static List<X509Certificate> chainOf(SSLSession session) {
    try {
      return Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
    } catch (SSLPeerUnverifiedException _) {
      return List.of();
    }
  }
}
