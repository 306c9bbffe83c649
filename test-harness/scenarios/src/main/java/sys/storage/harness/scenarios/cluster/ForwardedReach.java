package sys.storage.harness.scenarios.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Connects through the API server, as {@code kubectl port-forward} does. This works when the pod
 * network is unreachable from this machine, but is slower than {@link DirectReach}.
 */
public final class ForwardedReach implements NodeReach {

  private final KubernetesClient kubernetes;
  private final Map<Target, LocalPortForward> forwards = new HashMap<>();

  /**
   * A port of a pod.
   *
   * @param uid distinguishes a recreated pod from its predecessor of the same name
   */
  private record Target(String uid, int port) {}

  public ForwardedReach(KubernetesClient kubernetes) {
    this.kubernetes = kubernetes;
  }

  @Override
  public synchronized Optional<URI> reach(Pod pod, int port) {
    if (!"Running".equals(pod.getStatus().getPhase())) {
      return Optional.empty();
    }
    var target = new Target(pod.getMetadata().getUid(), port);
    LocalPortForward forward = forwards.get(target);
    if (forward == null || !forward.isAlive()) {
      try {
        forward =
            kubernetes
                .pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .portForward(port, InetAddress.getLoopbackAddress(), 0);
      } catch (KubernetesClientException e) {
        return Optional.empty();
      }
      forwards.put(target, forward);
    }
    return Optional.of(
        URI.create(NodeReach.scheme(pod) + "://127.0.0.1:" + forward.getLocalPort()));
  }

  @Override
  public synchronized void close() {
    for (LocalPortForward forward : forwards.values()) {
      try {
        forward.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot close a port forward", e);
      }
    }
    forwards.clear();
  }
}
