package sys.storage.raftcluster.operator.pass.loop;

import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.HealingSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.pass.plan.AnnotationRequests;
import sys.storage.raftcluster.operator.pass.plan.Command;
import sys.storage.raftcluster.operator.pass.plan.DesiredState;
import sys.storage.raftcluster.operator.pass.plan.DesiredVolumes;
import sys.storage.raftcluster.operator.pass.plan.RateLimit;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.VolumeApproval;

/** Reads the desired state from a resource's spec and annotations. */
final class SpecReader {

  private SpecReader() {}

  private static Command command(
      Command.Kind kind, RaftCluster cluster, Map<String, String> annotations) {
    return new Command(
        kind,
        Optional.ofNullable(annotations.get(kind.request())),
        DeclaredAnnotations.isDeclared(cluster.getMetadata(), kind.request()),
        Optional.ofNullable(annotations.get(kind.note())));
  }

  private static AnnotationRequests requests(RaftCluster cluster) {
    Map<String, String> annotations =
        Optional.ofNullable(cluster.getMetadata().getAnnotations()).orElse(Map.of());
    return new AnnotationRequests(
        command(Command.Kind.REPLACE_MEMBER, cluster, annotations),
        command(Command.Kind.FORCE_NEW_CLUSTER, cluster, annotations),
        Optional.ofNullable(annotations.get(Annotations.HEALING)),
        Optional.ofNullable(annotations.get(Annotations.FORMER_DISKS)),
        Optional.ofNullable(annotations.get(Annotations.SERVING_MEMBER)),
        Optional.ofNullable(annotations.get(Annotations.CONFIRM)).map(String::strip));
  }

  /**
   * Returns the desired state of a cluster.
   *
   * @throws IllegalArgumentException when the spec has a value that the API server should have
   *     rejected
   */
  static DesiredState of(RaftCluster cluster) {
    RaftClusterSpec spec = cluster.getSpec();
    Duration spread = RateLimit.parse(spec.reconfig().rateLimit()).interval();
    Duration cooldown = Duration.ofSeconds(spec.reconfig().cooldownSeconds());
    return new DesiredState(
        new Names(cluster.getMetadata().getName()),
        spec.replicas(),
        spec.safetyMode(),
        spec.reconfig().maxParallel(),
        spread,
        Quantity.parse(spec.storageSize()).getNumericalAmount().longValue(),
        spec.paused(),
        spec.retainStorage(),
        spec.restoreFrom().asked(),
        requests(cluster),
        spec.readReplicas(),
        spec.replicaOf().asked(),
        new DesiredVolumes(
            spec.storageClassName(),
            spec.replaceVolumes(),
            cluster.getMetadata().getGeneration(),
            VolumeApproval.of(cluster)),
        Optional.of(spec.healing())
            .filter(HealingSpec::asked)
            .map(healing -> Duration.ofSeconds(healing.afterSeconds())),
        cooldown);
  }
}
