package sys.storage.raftcluster.operator.report;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import sys.storage.raftcluster.operator.observe.ObservedTls;
import sys.storage.raftcluster.operator.tls.Refusal;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** Whether members and clients speak TLS, and until when their certificate is good. */
final class Encryption {

  static final String REQUIRED = "TlsRequired";
  static final String TURNING_ON = "TurningOn";
  static final String TURNING_OFF = "TurningOff";

  private Encryption() {}

  /** Empty for a cluster that has nothing to do with TLS. */
  static Optional<Conditions.Verdict> of(Circumstances it) {
    ObservedTls tls = it.seen().workload().tls();
    return tls.asked() || tls.stage() != TlsStage.OFF
        ? Optional.of(verdict(tls, it.now()))
        : Optional.empty();
  }

  private static Conditions.Verdict verdict(ObservedTls tls, Instant now) {
    boolean required = tls.stage() == TlsStage.REQUIRED;
    if (tls.refusal().isPresent()) {
      Refusal refusal = tls.refusal().get();
      return new Conditions.Verdict(
          required, refusal.reason(), refusal.text() + "; until then " + meanwhile(tls, now));
    }
    if (!tls.asked()) {
      return new Conditions.Verdict(
          required,
          TURNING_OFF,
          "spec.tls was removed: the members switch back to plain text, one at a time");
    }
    return required
        ? new Conditions.Verdict(true, REQUIRED, "members and clients use TLS" + end(tls))
        : new Conditions.Verdict(
            false,
            TURNING_ON,
            "plain text is also accepted until every member has restarted with a certificate");
  }

  private static String end(ObservedTls tls) {
    return tls.notAfter()
        .map(
            end ->
                tls.renewed()
                    ? "; the certificate expires on %s and is renewed one month earlier"
                        .formatted(day(end))
                    : "; the certificate expires on %s: renew its Secret before then"
                        .formatted(day(end)))
        .orElse("");
  }

  private static String meanwhile(ObservedTls tls, Instant now) {
    return tls.notAfter()
        .map(
            end ->
                "the members keep their current certificate, which %s on %s"
                    .formatted(end.isAfter(now) ? "expires" : "expired", day(end)))
        .orElse("the members get no certificate");
  }

  private static LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }
}
