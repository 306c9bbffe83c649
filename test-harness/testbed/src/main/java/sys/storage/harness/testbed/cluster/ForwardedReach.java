package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Connects through the API server, as {@code kubectl port-forward} does. This works when the pod
 * network is unreachable from this machine, but is slower than {@link DirectReach}.
 */
public final class ForwardedReach implements NodeReach {

  private static final int CONCURRENT_HANDSHAKES = 8;

  private final KubernetesClient kubernetes;
  private final Map<Target, PortTunnel> tunnels = new HashMap<>();
  private final Semaphore handshakes = new Semaphore(CONCURRENT_HANDSHAKES, true);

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
    PortTunnel tunnel = tunnels.get(target);
    if (tunnel == null || !tunnel.isOpen()) {
      tunnel = open(pod, port);
      tunnels.put(target, tunnel);
    }
    return Optional.of(URI.create(NodeReach.scheme(pod) + "://127.0.0.1:" + tunnel.port()));
  }

  private PortTunnel open(Pod pod, int port) {
    PodResource resource =
        kubernetes
            .pods()
            .inNamespace(pod.getMetadata().getNamespace())
            .withName(pod.getMetadata().getName());
    try {
      return new PortTunnel((in, out) -> resource.portForward(port, in, out), handshakes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen on a local port for a port forward", e);
    }
  }

  @Override
  public synchronized void close() {
    tunnels.values().forEach(PortTunnel::close);
    tunnels.clear();
  }
}
