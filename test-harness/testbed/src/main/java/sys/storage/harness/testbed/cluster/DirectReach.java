package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Optional;

/**
 * Connects directly to a pod's address. This works on the local test cluster, and from a Kubernetes
 * node of a real cluster.
 */
public final class DirectReach implements NodeReach {

  @Override
  public Optional<URI> reach(Pod pod, int port) {
    return Optional.ofNullable(pod.getStatus())
        .flatMap(status -> Optional.ofNullable(status.getPodIP()))
        .filter(address -> !address.isEmpty())
        .map(address -> address.contains(":") ? "[" + address + "]" : address)
        .map(host -> URI.create(NodeReach.scheme(pod) + "://" + host + ":" + port));
  }

  @Override
  public void close() {}
}
