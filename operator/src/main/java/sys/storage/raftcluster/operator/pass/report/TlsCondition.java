package sys.storage.raftcluster.operator.pass.report;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;
import sys.storage.raftcluster.operator.tls.AuthorityChange;
import sys.storage.raftcluster.operator.tls.CertificateRefusal;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** Reports whether members and clients use TLS, and when the members' certificate expires. */
final class TlsCondition {

  private TlsCondition() {}

  /** Returns the condition's content; empty for a cluster that neither uses nor requests TLS. */
  static Optional<Conditions.Verdict> of(ReportInputs it) {
    ObservedTls tls = it.seen().workload().tls();
    return tls.asked() || tls.stage() != TlsStage.OFF
        ? Optional.of(verdict(it, tls))
        : Optional.empty();
  }

  /**
   * Returns the members that still accept plain text. They may do so for up to two minutes after
   * the Secret requires TLS, because the kubelet takes that long to update the mounted files from
   * which a member reads its TLS mode.
   */
  private static List<String> acceptingPlainText(Observation seen) {
    return members(seen)
        .filter(node ->
            node.tls().filter(tls -> tls.mode().equals(TlsMode.REQUIRED.wireName())).isEmpty())
        .map(node -> node.member().name())
        .toList();
  }

  static Stream<NodeStatus> members(Observation seen) {
    return Stream.concat(
        seen.answering(),
        seen.readReplicas().stream().flatMap(replica -> replica.node().asOptional().stream()));
  }

  /** Returns the members that use other files than the Secret's. */
  private static List<String> usingOldFiles(ReportInputs it, ObservedTls tls) {
    boolean clientCertificates = Protection.of(it.cluster()).tls().clientCertificates();
    Optional<String> wanted =
        tls.access().identity().map(files -> TlsFiles.digest(files.texts(), clientCertificates));
    return members(it.seen())
        .filter(node -> {
          Optional<String> loaded = node.tls().flatMap(NodeStatus.Tls::digest);
          return loaded.isPresent() && !loaded.equals(wanted);
        })
        .map(node -> node.member().name())
        .toList();
  }

  private static Conditions.Verdict verdict(ReportInputs it, ObservedTls tls) {
    List<String> plain = acceptingPlainText(it.seen());
    boolean required = tls.stage() == TlsStage.REQUIRED && plain.isEmpty();
    if (tls.refusal().isPresent()) {
      CertificateRefusal refusal = tls.refusal().get();
      return new Conditions.Verdict(
          required, refusal.reason(), refusal.text() + "; until then " + meanwhile(tls, it.now()));
    }
    if (!tls.asked()) {
      return new Conditions.Verdict(
          required,
          TlsReason.TURNING_OFF,
          "the spec asks for no TLS: the members switch back to plain text, one at a time");
    }
    if (required && tls.authorityChange().isPresent()) {
      return changing(tls.authorityChange().get(), TlsSecret.MEMBERS.nameIn(it.desired().names()));
    }
    List<String> behind = usingOldFiles(it, tls);
    if (required && !behind.isEmpty()) {
      return new Conditions.Verdict(
          true,
          TlsReason.DELIVERING_FILES,
          "the previous TLS files are still used by %s; Kubernetes needs up to two minutes to update the files in a pod"
              .formatted(String.join(", ", behind)));
    }
    if (required) {
      return new Conditions.Verdict(
          true, TlsReason.TLS_REQUIRED, "members and clients use TLS" + end(tls));
    }
    return new Conditions.Verdict(
        false,
        TlsReason.TURNING_ON,
        tls.stage() == TlsStage.REQUIRED
            ? "plain text is still accepted by %s; Kubernetes needs up to two minutes to update the files in a pod"
                .formatted(String.join(", ", plain))
            : "plain text is also accepted until every member has restarted with a certificate");
  }

  private static Conditions.Verdict changing(AuthorityChange step, String secret) {
    String advice =
        "; clients need both CAs, which ca.crt of the Secret %s holds".formatted(secret);
    return step.presented()
        ? new Conditions.Verdict(
            true,
            TlsReason.RETIRING_OLD_AUTHORITY,
            "the members switch to the new CA's certificate, and trust the old CA until "
                + step.until()
                + advice)
        : new Conditions.Verdict(
            true,
            TlsReason.INTRODUCING_NEW_AUTHORITY,
            "the members learn the new CA, and present the old certificate until "
                + step.until()
                + advice);
  }

  /** Returns an event if a step of a change of the certificate authority has just begun. */
  static Optional<ClusterEvent> event(RaftClusterStatus before, RaftClusterStatus after) {
    return Conditions.find(after, Conditions.ENCRYPTED)
        .flatMap(now ->
            Stream.of(TlsReason.INTRODUCING_NEW_AUTHORITY, TlsReason.RETIRING_OLD_AUTHORITY)
                .filter(step -> step.matches(now))
                .filter(step -> before.conditions().stream().noneMatch(step::matches))
                .findFirst()
                .map(step -> ClusterEvent.normal(step, now.getMessage())));
  }

  private static String end(ObservedTls tls) {
    return tls.notAfter()
        .map(end ->
            tls.renewed()
                ? "; the certificate expires on %s and is renewed one month earlier"
                    .formatted(day(end))
                : "; the certificate expires on %s: renew its Secret before then"
                    .formatted(day(end)))
        .orElse("");
  }

  private static String meanwhile(ObservedTls tls, Instant now) {
    return tls.notAfter()
        .map(end ->
            "the members keep their current certificate, which %s on %s"
                .formatted(end.isAfter(now) ? "expires" : "expired", day(end)))
        .orElse("the members get no certificate");
  }

  private static LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }
}
