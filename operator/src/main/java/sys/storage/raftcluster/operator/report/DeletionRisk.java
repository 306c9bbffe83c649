package sys.storage.raftcluster.operator.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.reason.HealthReason;

/**
 * Warns if a deployment tool can delete the data: a forced sync and a prune both delete the
 * resource.
 */
final class DeletionRisk {
  private static final String TYPE = "StorageRetained";

  private static final Pattern TOOLS_KEY =
      Pattern.compile(
          "(meta\\.helm\\.sh|(helm|kustomize)\\.toolkit\\.fluxcd\\.io|argocd\\.argoproj\\.io)/.*");

  /** Argo CD can track by any label, so only its field manager shows it for certain. */
  private static final Set<String> MANAGERS =
      Set.of(
          "helm",
          "helm-controller",
          "kustomize-controller",
          "argocd-controller",
          "argocd-application-controller");

  private DeletionRisk() {}

  static Optional<Condition> condition(ReportInputs it) {
    if (it.desired().retainStorage() || !isManaged(it.cluster().getMetadata())) {
      return Optional.empty();
    }
    return Optional.of(
        Conditions.condition(
            it,
            TYPE,
            new Conditions.Verdict(
                false,
                HealthReason.TOOL_CAN_DELETE_DATA,
                "Helm, Flux or Argo CD manages this cluster, so a forced sync, a prune or an uninstall would delete all its data: set spec.retainStorage to true")));
  }

  static Optional<ClusterEvent> warning(RaftClusterStatus before, RaftClusterStatus after) {
    return Conditions.find(after, TYPE)
        .filter(_ -> Conditions.find(before, TYPE).isEmpty())
        .flatMap(ClusterEvent::warningOf);
  }

  private static boolean isManaged(ObjectMeta metadata) {
    return "Helm".equals(metadata.getLabels().get("app.kubernetes.io/managed-by"))
        || Stream.of(metadata.getLabels(), metadata.getAnnotations())
            .flatMap(entries -> entries.keySet().stream())
            .anyMatch(TOOLS_KEY.asMatchPredicate())
        || metadata.getManagedFields().stream()
            .anyMatch(entry -> MANAGERS.contains(String.valueOf(entry.getManager())));
  }
}
