package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.pass.observe.PodEvents;
import sys.storage.raftcluster.operator.process.watch.ByName;

/** Reads what a pod's own status does not tell: the state of its Kubernetes node and its claim. */
record PodSurroundings(KubernetesClient client) {
  /** Since when the pod's Kubernetes node has not been ready. Empty if Nodes may not be read. */
  Optional<Instant> nodeLostAt(Pod pod) {
    String node = pod.getSpec().getNodeName();
    if (node == null) {
      return Optional.empty();
    }
    try {
      return client.nodes().withField("metadata.name", node).list().getItems().stream()
          .flatMap(it -> Stream.ofNullable(it.getStatus()))
          .flatMap(it -> it.getConditions().stream())
          .filter(it -> it.getType().equals("Ready") && !it.getStatus().equals("True"))
          .flatMap(it -> Stream.ofNullable(it.getLastTransitionTime()))
          .map(Instant::parse)
          .findFirst();
    } catch (KubernetesClientException e) {
      ApiErrors.requireAnswer(e);
      return Optional.empty();
    }
  }

  /** Describes the pod's claim if that claim has no volume. */
  Optional<String> unboundClaim(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .flatMap(it -> Stream.ofNullable(it.getPersistentVolumeClaim()))
        .flatMap(it ->
            ByName.get(
                client.persistentVolumeClaims().inNamespace(pod.getMetadata().getNamespace()),
                it.getClaimName())
                .stream())
        .filter(it -> it.getSpec().getVolumeName() == null)
        .findFirst()
        .map(this::describeUnbound);
  }

  private String describeUnbound(PersistentVolumeClaim claim) {
    String name = claim.getMetadata().getName();
    return "claim %s has no volume%s; check that its storage class offers %s"
        .formatted(
            name,
            events(claim).unbound(name).map(why -> ": " + why).orElse(""),
            String.join(" and ", claim.getSpec().getAccessModes()));
  }

  /** Quotes the event that says why the pod does not start, such as a volume that is in use. */
  Optional<String> warning(Pod pod) {
    return events(pod).notStarted(pod);
  }

  private PodEvents events(HasMetadata object) {
    return new PodEvents(
        client
            .v1()
            .events()
            .inNamespace(object.getMetadata().getNamespace())
            .withField("involvedObject.name", object.getMetadata().getName())
            .list()
            .getItems());
  }
}
