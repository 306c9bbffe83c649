package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * The labels and annotations of a claim. A claim has no owner and no manifest, so a deployment tool
 * that took it for its own would prune it. It therefore inherits none of the tools' tracking
 * entries from the spec. Argo CD can track by any label, so the claim also forbids pruning.
 */
final class ClaimMetadata {

  private static final Set<String> TRACKING =
      Set.of(
          Labels.INSTANCE,
          "argocd.argoproj.io/instance",
          "argocd.argoproj.io/tracking-id",
          "applyset.kubernetes.io/part-of",
          "kubectl.kubernetes.io/last-applied-configuration");

  static final Map<String, String> NO_PRUNING =
      Map.of(
          "argocd.argoproj.io/sync-options", "Prune=false,Delete=false",
          "argocd.argoproj.io/compare-options", "IgnoreExtraneous",
          "kustomize.toolkit.fluxcd.io/prune", "disabled",
          "helm.sh/resource-policy", "keep");

  private ClaimMetadata() {}

  /** Returns the entries of the spec that a claim may have. */
  static Map<String, String> inherited(Map<String, String> ofSpec) {
    var entries = new TreeMap<>(ofSpec);
    entries.keySet().removeAll(TRACKING);
    entries.keySet().removeAll(NO_PRUNING.keySet());
    return entries;
  }

  static Map<String, String> templateAnnotations(RaftClusterSpec spec) {
    Map<String, String> annotations = inherited(spec.annotations());
    annotations.putAll(NO_PRUNING);
    return annotations;
  }

  /**
   * Returns what an existing claim needs.
   *
   * @param set its claim template is immutable, and gives new claims the entries of an earlier spec
   */
  static MetadataPatch changes(
      RaftCluster cluster, Optional<StatefulSet> set, PersistentVolumeClaim claim) {
    RaftClusterSpec spec = cluster.getSpec();
    ObjectMeta template =
        set.flatMap(it -> it.getSpec().getVolumeClaimTemplates().stream().findFirst())
            .map(PersistentVolumeClaim::getMetadata)
            .orElseGet(ObjectMeta::new);
    var patch = new MetadataPatch(claim.getMetadata(), template);
    // Earlier releases copied the tracking entries too.
    spec.labels().forEach(patch.labels()::remove);
    spec.annotations().forEach(patch.annotations()::remove);
    patch.labels().remove(Labels.INSTANCE);
    patch.inherit(inherited(spec.labels()), inherited(spec.annotations()));
    String name = cluster.getMetadata().getName();
    patch.keep(Labels.ofClaim(name).keySet(), Set.of());
    patch.labels().putAll(Labels.selector(name));
    // A claim with a manifest of its own keeps its values, or that manifest would conflict.
    NO_PRUNING.forEach(patch.annotations()::putIfAbsent);
    patch.annotations().put(ClaimOwner.MARK, cluster.getMetadata().getUid());
    patch.annotations().put(BackupOwner.ANNOTATION, BackupOwner.forClaim(cluster, claim));
    return patch;
  }
}
