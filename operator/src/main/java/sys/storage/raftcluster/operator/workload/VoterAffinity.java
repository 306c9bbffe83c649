package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTermBuilder;
import sys.storage.raftcluster.api.RaftClusterSpec;

/**
 * Makes voters prefer different zones and Kubernetes nodes. The rule is an anti-affinity and not a
 * spread constraint, because the scheduler does not score spread constraints on a node that lacks
 * one of their labels.
 */
public final class VoterAffinity {

  /** The label with a Node's zone. */
  public static final String ZONE = "topology.kubernetes.io/zone";

  /** The label with a Node's host name. */
  public static final String HOST = "kubernetes.io/hostname";

  private VoterAffinity() {}

  /** Returns the spec's affinity, with the default rule unless it has a pod anti-affinity. */
  static Affinity of(RaftClusterSpec spec, Names names) {
    return spec.affinity().getPodAntiAffinity() != null
        ? spec.affinity()
        : new AffinityBuilder(spec.affinity())
            .withNewPodAntiAffinity()
            .withPreferredDuringSchedulingIgnoredDuringExecution(
                apart(names, ZONE, 100), apart(names, HOST, 50))
            .endPodAntiAffinity()
            .build();
  }

  private static WeightedPodAffinityTerm apart(Names names, String key, int weight) {
    return new WeightedPodAffinityTermBuilder()
        .withWeight(weight)
        .withNewPodAffinityTerm()
        .withTopologyKey(key)
        .withNewLabelSelector()
        .addToMatchLabels(Labels.INSTANCE, names.cluster())
        .addToMatchLabels(Labels.CLUSTER, names.cluster())
        .endLabelSelector()
        .endPodAffinityTerm()
        .build();
  }
}
