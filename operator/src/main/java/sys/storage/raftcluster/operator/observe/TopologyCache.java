package sys.storage.raftcluster.operator.observe;

import static java.util.stream.Collectors.toMap;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Reads Nodes and PersistentVolumes. All clusters share one list of Nodes. The list is polled and
 * not watched, so that the operator starts without the permission, and notices when it is granted.
 * Thread-safe.
 */
public final class TopologyCache {

  private static final long PAGE = 100;
  private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(5);

  /** A long list is read less often, which bounds the load on the API server. */
  private static final Duration INTERVAL_PER_NODE = Duration.ofMillis(50);

  /**
   * What one cluster used in its latest pass.
   *
   * @param volumes by the UID of the claim. A volume is read once, because it does not move
   */
  private record Used(Set<String> nodes, Map<String, PersistentVolume> volumes) {}

  private final Map<String, Used> used = new ConcurrentHashMap<>();

  /**
   * The time at which each volume's host was first missed, by the UIDs of cluster and claim. A
   * deleted Node leaves no time behind, so a new operator counts from its own start, which can only
   * keep a disk for longer.
   */
  private final Map<String, Map<String, Instant>> hostsMissed = new ConcurrentHashMap<>();

  private LookupResult<List<Node>> listed = new LookupResult.Value<>(List.of());
  private Instant listedAt = Instant.EPOCH;
  private Duration interval = Duration.ZERO;

  /** Returns where the pods and the claims' volumes are. A failed read is part of the result. */
  public ObservedTopology read(
      KubernetesClient client,
      RaftCluster cluster,
      Collection<Pod> pods,
      Collection<PersistentVolumeClaim> claims,
      Instant now) {
    Map<String, String> podNodes = podNodes(pods);
    String uid = cluster.getMetadata().getUid();
    Used before = used.getOrDefault(uid, new Used(Set.of(), Map.of()));
    Used current = before;
    LookupResult<List<Node>> nodes = nodes(client, now);
    if (nodes.asOptional().isPresent()) {
      try {
        current = new Used(Set.copyOf(podNodes.values()), volumes(client, claims, before));
        if (!current.equals(before)) {
          // A new pod or volume may be on a Node that is newer than the list. That Node would
          // look deleted.
          nodes = list(client, now);
          used.put(uid, current);
        }
      } catch (KubernetesClientException e) {
        nodes = failure(e);
      }
    }
    ObservedTopology topology =
        switch (nodes) {
          case LookupResult.Unreachable<List<Node>>(String why) ->
              new ObservedTopology(
                  Optional.of(why), Map.of(), podNodes, unscheduled(pods), Map.of());
          case LookupResult.Value<List<Node>>(List<Node> all) ->
              new ObservedTopology(
                  Optional.empty(),
                  all.stream()
                      .map(node -> KubernetesNode.of(node, cluster.getSpec(), now))
                      .collect(toMap(KubernetesNode::name, node -> node)),
                  podNodes,
                  unscheduled(pods),
                  locate(uid, current.volumes(), all, now));
        };
    return topology.withStranded(pods, now);
  }

  private Map<String, ObservedVolume> locate(
      String cluster, Map<String, PersistentVolume> volumes, List<Node> nodes, Instant now) {
    Map<String, Instant> before = hostsMissed.getOrDefault(cluster, Map.of());
    var missed = new HashMap<String, Instant>();
    var located = new HashMap<String, ObservedVolume>();
    volumes.forEach(
        (claim, object) -> {
          ObservedVolume volume = ObservedVolume.of(object, nodes);
          if (volume.lacksHost()) {
            Instant since = before.getOrDefault(claim, now);
            missed.put(claim, since);
            volume = volume.missedSince(since);
          }
          located.put(claim, volume);
        });
    hostsMissed.put(cluster, missed);
    return located;
  }

  void forget(String cluster) {
    hostsMissed.remove(cluster);
    used.remove(cluster);
  }

  private synchronized LookupResult<List<Node>> nodes(KubernetesClient client, Instant now) {
    return Duration.between(listedAt, now).abs().compareTo(interval) < 0
        ? listed
        : list(client, now);
  }

  private synchronized LookupResult<List<Node>> list(KubernetesClient client, Instant now) {
    try {
      listed = new LookupResult.Value<>(allNodes(client));
    } catch (KubernetesClientException e) {
      listed = failure(e);
    }
    listedAt = now;
    interval =
        SHORTEST_INTERVAL.plus(
            INTERVAL_PER_NODE.multipliedBy(listed.asOptional().map(List::size).orElse(0)));
    return listed;
  }

  /** Reads the Nodes in pages and drops their bulky parts, because the operator's heap is small. */
  private static List<Node> allNodes(KubernetesClient client) {
    var nodes = new ArrayList<Node>();
    ListOptions options = new ListOptionsBuilder().withLimit(PAGE).build();
    do {
      NodeList page = client.nodes().list(options);
      for (Node node : page.getItems()) {
        node.getMetadata().setManagedFields(List.of());
        node.getMetadata().setAnnotations(Map.of());
        if (node.getStatus() != null) {
          node.setStatus(
              new NodeStatusBuilder().withConditions(node.getStatus().getConditions()).build());
        }
        nodes.add(node);
      }
      options.setContinue(page.getMetadata().getContinue());
    } while (options.getContinue() != null && !options.getContinue().isEmpty());
    return nodes;
  }

  private static LookupResult<List<Node>> failure(KubernetesClientException e) {
    return new LookupResult.Unreachable<>(
        Optional.ofNullable(e.getStatus())
            .map(Status::getMessage)
            .orElse("the API server does not answer"));
  }

  private static Map<String, PersistentVolume> volumes(
      KubernetesClient client, Collection<PersistentVolumeClaim> claims, Used before) {
    var volumes = new HashMap<String, PersistentVolume>();
    for (PersistentVolumeClaim claim : claims) {
      if (claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase())) {
        String uid = claim.getMetadata().getUid();
        Optional.ofNullable(before.volumes().get(uid))
            .or(
                () ->
                    Optional.ofNullable(claim.getSpec().getVolumeName())
                        .map(name -> client.persistentVolumes().withName(name).get()))
            .ifPresent(volume -> volumes.put(uid, volume));
      }
    }
    return volumes;
  }

  private static Map<String, String> podNodes(Collection<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.getSpec().getNodeName() != null)
        .filter(pod -> !Objects.equals(pod.getMetadata().getDeletionGracePeriodSeconds(), 0L))
        .collect(toMap(pod -> pod.getMetadata().getName(), pod -> pod.getSpec().getNodeName()));
  }

  private static Map<String, Instant> unscheduled(Collection<Pod> pods) {
    return pods.stream()
        .filter(pod -> pod.getSpec().getNodeName() == null && !pod.isMarkedForDeletion())
        .map(Pod::getMetadata)
        .collect(toMap(ObjectMeta::getName, pod -> Instant.parse(pod.getCreationTimestamp())));
  }
}
