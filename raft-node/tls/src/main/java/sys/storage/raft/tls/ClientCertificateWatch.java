package sys.storage.raft.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the client certificate in use whose renewal is most overdue. Lifetimes range from minutes
 * to years, so the measure is the share of the lifetime that is left. Thread-safe.
 */
public final class ClientCertificateWatch {

  private static final Logger log = LoggerFactory.getLogger(ClientCertificateWatch.class);

  /** A certificate counts for this long after its last connection. */
  private static final Duration MEMORY = Duration.ofMinutes(15);

  /** The threshold of the alert RaftClientCertificateRunsOut. */
  private static final double LOW_RATIO = 0.1;

  private final InstantSource clock;
  private Optional<Use> lowest = Optional.empty();
  private Instant nextWarning = Instant.MIN;

  /** A use of a certificate whose chain is valid until {@code end}. */
  public record Use(Instant time, Instant end, double remainingRatio) {}

  ClientCertificateWatch(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void used(X509Certificate certificate, Instant end) {
    Instant now = clock.instant();
    long lifetime = Duration.between(certificate.getNotBefore().toInstant(), end).toMillis();
    double ratio = (double) (end.toEpochMilli() - now.toEpochMilli()) / Math.max(1, lifetime);
    if (mostOverdue().filter(it -> it.remainingRatio() < ratio).isPresent()) {
      return;
    }
    lowest = Optional.of(new Use(now, end, ratio));
    if (ratio < LOW_RATIO && now.isAfter(nextWarning)) {
      nextWarning = now.plus(MEMORY);
      log.warn(
          "the client certificate of '{}', or one of its CAs, expires at {}: renew it, and let the"
              + " client connect again",
          subject(certificate),
          end);
    }
  }

  public synchronized Optional<Use> mostOverdue() {
    return lowest.filter(it -> clock.instant().isBefore(it.time().plus(MEMORY)));
  }

  /** Returns the subject in a form that cannot split a line of the log. */
  static String subject(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().getName().replaceAll("\\p{Cntrl}", "?");
  }
}
