package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.tls.CertificateRefusal;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsStage;

/** Maintains the certificates, and moves a running cluster to or from TLS: see {@link TlsStage}. */
final class TlsMaintenance {

  private TlsMaintenance() {}

  /**
   * Returns the next change to the TLS Secrets. The planner makes this change before it applies the
   * StatefulSet, because the pods mount the members' Secret.
   */
  static Optional<Action> next(Observation seen) {
    ObservedTls tls = seen.workload().tls();
    for (TlsSecret authority : List.of(TlsSecret.AUTHORITY, TlsSecret.USER_AUTHORITY)) {
      if (tls.wrong().containsKey(authority)) {
        return Optional.of(new Action.KeepCertificates(authority, tls.stage()));
      }
    }
    TlsStage next = tls.stage().next(tls.asked(), tls.template(), pods(seen));
    if (tls.givenUp().containsKey(TlsSecret.MEMBERS)) {
      return Optional.empty();
    }
    if (next != TlsStage.OFF && !tls.available()) {
      return withoutCertificate(seen, tls);
    }
    return next != tls.stage() || tls.wrong().containsKey(TlsSecret.MEMBERS)
        ? Optional.of(new Action.KeepCertificates(TlsSecret.MEMBERS, next))
        : Optional.empty();
  }

  /**
   * Delays a new cluster until it has its certificate, so that it does not start in plain text. A
   * running cluster continues unchanged.
   */
  private static Optional<Action> withoutCertificate(Observation seen, ObservedTls tls) {
    return tls.template() == TlsStage.Template.ABSENT && !seen.recorded().bootstrapped()
        ? tls.refusal()
            .map(CertificateRefusal::text)
            .map(text -> Action.Hold.asBefore(HoldReason.CERTIFICATE_REFUSED, text))
        : Optional.empty();
  }

  /**
   * Waits while members, or the files mounted in their pods, are not ready for the next TLS stage.
   */
  static Optional<Action> awaited(Observation seen) {
    ObservedTls tls = seen.workload().tls();
    return tls.isSettled() || !tls.available()
        ? Optional.empty()
        : Optional.of(
            Action.Hold.atRest(
                HoldReason.WAITING_FOR_CERTIFICATES,
                tls.asked()
                    ? "the members will require TLS as soon as all of them have a certificate"
                    : "the members stop using TLS as soon as all of them allow plain text, which"
                        + " takes up to two minutes"));
  }

  private static List<TlsStage.Pod> pods(Observation seen) {
    ObservedTls tls = seen.workload().tls();
    return Stream.concat(
            seen.pods().values().stream().map(pod -> pod(tls, pod, seen.node(pod.ordinal()))),
            seen.readReplicas().stream()
                .map(replica -> pod(tls, replica.pod(), replica.node().asOptional())))
        .toList();
  }

  private static TlsStage.Pod pod(ObservedTls tls, ObservedPod pod, Optional<NodeStatus> node) {
    return new TlsStage.Pod(tls.certified().contains(pod.name()), speech(pod, node));
  }

  private static TlsStage.Speech speech(ObservedPod pod, Optional<NodeStatus> node) {
    return node.map(TlsMaintenance::speech)
        .orElse(pod.ready() && !pod.terminating() ? TlsStage.Speech.UNKNOWN : TlsStage.Speech.NONE);
  }

  private static TlsStage.Speech speech(NodeStatus node) {
    return node.tls()
        .map(tls ->
            tls.mode().equals(TlsMode.REQUIRED.wireName())
                ? TlsStage.Speech.REQUIRED
                : TlsStage.Speech.BOTH)
        .orElse(TlsStage.Speech.PLAIN);
  }
}
