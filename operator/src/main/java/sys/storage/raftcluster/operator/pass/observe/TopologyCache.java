package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.toMap;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.ByName;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/** Reads Nodes and PersistentVolumes. Thread-safe. */
public final class TopologyCache {

  /** A list surely has the Node of a pod or a volume that is older by this much, on any clock. */
  private static final Duration SURELY_LISTED = Duration.ofMinutes(5);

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

  private final NodeList list = new NodeList();

  /**
   * Returns a number that changes whenever a Node does.
   *
   * @param patience how much older than usual the list of Nodes may be
   */
  public long version(KubernetesClient client, Instant now, Duration patience) {
    return list.recent(client, now, patience).version();
  }

  /**
   * Returns where the pods and the claims' volumes are. A failed read is part of the result.
   *
   * @param patience how much older than usual the list of Nodes may be
   */
  public ObservedTopology read(
      KubernetesClient client,
      RaftCluster cluster,
      Collection<Pod> pods,
      Collection<PersistentVolumeClaim> claims,
      Instant now,
      Duration patience) {
    Map<String, String> podNodes = podNodes(pods);
    String uid = cluster.getMetadata().getUid();
    Used before = used.getOrDefault(uid, new Used(Set.of(), Map.of()));
    Used current = before;
    NodeList.Listed listed = list.recent(client, now, patience);
    LookupResult<List<Node>> nodes = listed.nodes();
    if (nodes instanceof LookupResult.Value<List<Node>>(List<Node> all)) {
      try {
        current = new Used(Set.copyOf(podNodes.values()), volumes(client, claims, before));
        // A new pod or volume may be on a Node that is newer than the list. That Node would look
        // deleted.
        if (!current.equals(before)
            && missesNode(all, current, cluster, now)
            && mayBeNewer(pods, current, listed.at())) {
          nodes = list.current(client, now).nodes();
        }
        used.put(uid, current);
        nodes = unlessUnreadable(nodes, current);
      } catch (KubernetesClientException e) {
        nodes = NodeList.failure(e);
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

  private static boolean missesNode(List<Node> all, Used used, RaftCluster cluster, Instant now) {
    List<Node> ready =
        all.stream().filter(it -> KubernetesNode.of(it, cluster.getSpec(), now).ready()).toList();
    return !ready.stream().map(it -> it.getMetadata().getName()).toList().containsAll(used.nodes())
        || used.volumes().values().stream()
            .anyMatch(volume -> ObservedVolume.of(volume, ready).nodes().isEmpty());
  }

  private static boolean mayBeNewer(Collection<Pod> pods, Used used, Instant listedAt) {
    Stream<Optional<String>> scheduled =
        pods.stream()
            .filter(pod -> pod.getSpec().getNodeName() != null)
            .map(pod -> Optional.ofNullable(pod.getStatus()).map(PodStatus::getStartTime));
    Stream<Optional<String>> created =
        used.volumes().values().stream()
            .map(volume -> Optional.ofNullable(volume.getMetadata().getCreationTimestamp()));
    return Stream.concat(scheduled, created)
        .anyMatch(time ->
            time.filter(it -> Instant.parse(it).plus(SURELY_LISTED).isBefore(listedAt)).isEmpty());
  }

  /** An unreadable Node or volume would look lost. It concerns only the clusters that use it. */
  private static LookupResult<List<Node>> unlessUnreadable(
      LookupResult<List<Node>> nodes, Used used) {
    return Stream.concat(
            nodes.asOptional().orElse(List.of()).stream()
                .filter(node -> used.nodes().contains(node.getMetadata().getName())),
            used.volumes().values().stream())
        .flatMap(it -> Unreadable.why(it).stream())
        .findFirst()
        .<LookupResult<List<Node>>>map(LookupResult.Unreachable::new)
        .orElse(nodes);
  }

  private Map<String, ObservedVolume> locate(
      String cluster, Map<String, PersistentVolume> volumes, List<Node> nodes, Instant now) {
    Map<String, Instant> before = hostsMissed.getOrDefault(cluster, Map.of());
    var missed = new HashMap<String, Instant>();
    var located = new HashMap<String, ObservedVolume>();
    volumes.forEach((claim, object) -> {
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

  private static Map<String, PersistentVolume> volumes(
      KubernetesClient client, Collection<PersistentVolumeClaim> claims, Used before) {
    var volumes = new HashMap<String, PersistentVolume>();
    for (PersistentVolumeClaim claim : claims) {
      if (claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase())) {
        String uid = claim.getMetadata().getUid();
        Optional.ofNullable(before.volumes().get(uid))
            .or(() ->
                Optional.ofNullable(claim.getSpec().getVolumeName())
                    .flatMap(name -> ByName.get(client.persistentVolumes(), name)))
            .ifPresent(volume -> volumes.put(uid, volume));
      }
    }
    volumes.values().forEach(Trimming::trim);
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
