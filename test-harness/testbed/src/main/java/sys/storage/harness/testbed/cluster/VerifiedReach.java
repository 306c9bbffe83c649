package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.URI;
import java.util.Optional;

/**
 * Connects directly, for benchmarks that a port forward would distort. No address is returned until
 * the member of a ready pod has identified itself.
 */
public final class VerifiedReach implements NodeReach {

  private final DirectReach direct = new DirectReach();
  private final int apiPort;
  private boolean verified;

  public VerifiedReach() {
    this(API_PORT);
  }

  VerifiedReach(int apiPort) {
    this.apiPort = apiPort;
  }

  /**
   * {@inheritDoc}
   *
   * @throws StepFailed if this machine does not reach the pod network
   */
  @Override
  public synchronized Optional<URI> reach(Pod pod, int port) {
    if (!verified && Readiness.isPodReady(pod)) {
      direct.reach(pod, apiPort).ifPresent(address -> verify(pod, address));
    }
    return verified ? direct.reach(pod, port) : Optional.empty();
  }

  private void verify(Pod pod, URI address) {
    if (!MemberProbe.isMember(pod, address)) {
      throw new StepFailed(
          "%s is ready, but does not answer at %s: run this command on a Kubernetes node, or omit --cluster=current"
              .formatted(pod.getMetadata().getName(), address));
    }
    verified = true;
  }

  @Override
  public void close() {}
}
