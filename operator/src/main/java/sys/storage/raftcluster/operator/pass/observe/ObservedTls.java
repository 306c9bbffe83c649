package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.api.Protection;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.tls.AuthorityChange;
import sys.storage.raftcluster.operator.tls.CertificateRefusal;
import sys.storage.raftcluster.operator.tls.MemberHostNames;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TlsObjects;
import sys.storage.raftcluster.operator.tls.TlsSecret;
import sys.storage.raftcluster.operator.tls.TlsSecretContents;
import sys.storage.raftcluster.operator.tls.TlsStage;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.TlsMount;

/**
 * The cluster's TLS state, including how far a switch to or from TLS has progressed.
 *
 * @param asked whether the resource requests TLS
 * @param renewed whether the operator renews the certificate itself
 * @param stage the stage recorded in the members' Secret
 * @param template whether the pod template gives new pods a certificate
 * @param certified the names of the pods that have a certificate
 * @param available whether a usable certificate exists for the members
 * @param refusal why the requested certificate is withheld from the members
 * @param versions the resource versions of the existing Secrets
 * @param wrong the Secrets that differ from their desired state at this stage, with the difference
 * @param givenUp the Secrets that also differ, but whose repair is paused
 * @param notAfter when the members' certificate expires
 */
public record ObservedTls(
    boolean asked,
    boolean renewed,
    TlsStage stage,
    TlsStage.Template template,
    Set<String> certified,
    boolean available,
    Optional<CertificateRefusal> refusal,
    Map<TlsSecret, String> versions,
    Map<TlsSecret, String> wrong,
    Map<TlsSecret, RepairPause> givenUp,
    Optional<Instant> notAfter,
    Optional<AuthorityChange> authorityChange,
    MemberTlsSettings access) {

  /** The state of a cluster that neither uses nor requests TLS. */
  public static final ObservedTls PLAIN =
      new ObservedTls(
          false,
          false,
          TlsStage.OFF,
          TlsStage.Template.PLAIN,
          Set.of(),
          true,
          Optional.empty(),
          Map.of(),
          Map.of(),
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          MemberTlsSettings.PLAIN);

  public ObservedTls {
    certified = Set.copyOf(certified);
    versions = Map.copyOf(versions);
    wrong = Map.copyOf(wrong);
    givenUp = Map.copyOf(givenUp);
  }

  /** Whether the cluster has reached the stage that the spec requests. */
  public boolean isSettled() {
    return stage == (asked ? TlsStage.REQUIRED : TlsStage.OFF);
  }

  static ObservedTls of(
      RaftCluster cluster,
      Optional<StatefulSet> set,
      Collection<Pod> pods,
      OperatorCaches memory,
      Instant now) {
    String uid = cluster.getMetadata().getUid();
    var names = new Names(cluster.getMetadata().getName());
    TlsObjects found = memory.certificates().last(uid);
    TlsStage stage = TlsSecretContents.stage(found);
    var certificates = new TlsSecretContents(cluster, found, now);
    var versions = new EnumMap<TlsSecret, String>(TlsSecret.class);
    var wrong = new EnumMap<TlsSecret, String>(TlsSecret.class);
    var givenUp = new EnumMap<TlsSecret, RepairPause>(TlsSecret.class);
    for (TlsSecret secret : TlsSecret.values()) {
      found
          .get(secret)
          .map(Secret::getMetadata)
          .ifPresent(it -> versions.put(secret, it.getResourceVersion()));
      certificates
          .difference(secret, stage)
          .ifPresent(difference ->
              memory
                  .repairs()
                  .givenUp(uid, cluster.getMetadata().getGeneration(), secret, now)
                  .ifPresentOrElse(
                      why -> givenUp.put(secret, why), () -> wrong.put(secret, difference)));
    }
    Set<String> certified =
        pods.stream()
            .filter(pod -> TlsMount.isIn(pod.getSpec(), names))
            .map(pod -> pod.getMetadata().getName())
            .collect(toSet());
    Optional<MemberKeyMaterial> shown = certificates.shown();
    return new ObservedTls(
        Protection.of(cluster).tls().asked(),
        Protection.of(cluster).tls().selfSigned(),
        stage,
        template(set, names),
        certified,
        certificates.areAvailable(),
        certificates.refusal(),
        versions,
        wrong,
        givenUp,
        shown.map(MemberKeyMaterial::notAfter),
        certificates.authorityChange(),
        new MemberTlsSettings(
            hosts(MemberHostNames.of(cluster), pods, certified),
            memory.certificates().authorities(uid),
            shown));
  }

  private static TlsStage.Template template(Optional<StatefulSet> set, Names names) {
    return set.map(it ->
            TlsMount.isIn(it.getSpec().getTemplate().getSpec(), names)
                ? TlsStage.Template.WITH_CERTIFICATE
                : TlsStage.Template.PLAIN)
        .orElse(TlsStage.Template.ABSENT);
  }

  private static Map<String, String> hosts(
      MemberHostNames hosts, Collection<Pod> pods, Set<String> certified) {
    return pods.stream()
        .filter(pod -> certified.contains(pod.getMetadata().getName()))
        .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
        .collect(
            toMap(
                pod -> pod.getStatus().getPodIP(),
                pod -> hosts.of(pod.getMetadata().getName()),
                (one, _) -> one));
  }
}
