package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import sys.storage.raftcluster.operator.process.watch.Pages;
import sys.storage.raftcluster.operator.process.watch.Trimming;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/**
 * The one list of Nodes that all clusters share. It is polled and not watched, so that the operator
 * starts without the permission, and notices when it is granted. Thread-safe.
 */
final class NodeList {

  private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(5);

  /** A long list is read less often, which bounds the load on the API server. */
  private static final Duration INTERVAL_PER_NODE = Duration.ofMillis(50);

  private final ReentrantLock listing = new ReentrantLock();
  private volatile Listed last =
      new Listed(new LookupResult.Value<>(List.of()), Instant.EPOCH, 0, 0);

  /**
   * The result of one request.
   *
   * @param number counts the requests
   * @param version changes whenever the result differs from the one before
   */
  record Listed(LookupResult<List<Node>> nodes, Instant at, long number, long version) {}

  /**
   * Returns a recent list. Only the first list makes other callers wait.
   *
   * @param patience how much older than usual the list may be
   */
  Listed recent(KubernetesClient client, Instant now, Duration patience) {
    Listed known = last;
    int size = known.nodes.asOptional().map(List::size).orElse(0);
    Duration interval = SHORTEST_INTERVAL.plus(INTERVAL_PER_NODE.multipliedBy(size)).plus(patience);
    boolean good = Duration.between(known.at, now).abs().compareTo(interval) < 0;
    return good || (known.number > 0 && listing.isLocked())
        ? known
        : after(known.number, client, now);
  }

  /** Returns a list that was begun after this call. Callers that wait together share one. */
  Listed current(KubernetesClient client, Instant now) {
    boolean underWay = listing.isLocked();
    return after(last.number + (underWay ? 1 : 0), client, now);
  }

  private Listed after(long number, KubernetesClient client, Instant now) {
    listing.lock();
    try {
      Listed before = last;
      if (before.number > number) {
        return before;
      }
      LookupResult<List<Node>> nodes = list(client);
      long version = before.version + (nodes.equals(before.nodes) ? 0 : 1);
      last = new Listed(nodes, now, before.number + 1, version);
      return last;
    } finally {
      listing.unlock();
    }
  }

  private static LookupResult<List<Node>> list(KubernetesClient client) {
    try {
      return new LookupResult.Value<>(Pages.of(client.nodes()).map(NodeList::trimmed).toList());
    } catch (KubernetesClientException e) {
      return failure(e);
    }
  }

  /** Drops what is bulky, and what each heartbeat changes. */
  private static Node trimmed(Node node) {
    Trimming.trim(node);
    node.getMetadata().setResourceVersion(null);
    node.getMetadata().getAnnotations().keySet().retainAll(Set.of(Unreadable.MARK));
    if (node.getStatus() != null) {
      node.setStatus(
          new NodeStatusBuilder()
              .withConditions(
                  node.getStatus().getConditions().stream()
                      .filter(it -> "Ready".equals(it.getType()))
                      .map(it -> new NodeConditionBuilder(it).withLastHeartbeatTime(null).build())
                      .toList())
              .build());
    }
    return node;
  }

  static LookupResult<List<Node>> failure(KubernetesClientException e) {
    return new LookupResult.Unreachable<>(
        Optional.ofNullable(e.getStatus())
            .map(Status::getMessage)
            .orElse("the API server does not answer"));
  }
}
