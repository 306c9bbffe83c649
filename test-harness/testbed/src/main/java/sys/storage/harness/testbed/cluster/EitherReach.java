package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Optional;

/**
 * Connects directly if the pod network is reachable, as it is from a Kubernetes node, and through
 * the API server otherwise. The choice is made once, with the first pod that has an address.
 */
public final class EitherReach implements NodeReach {

  private final DirectReach direct = new DirectReach();
  private final NodeReach forwarded;
  private final int apiPort;
  private Optional<NodeReach> chosen = Optional.empty();

  public EitherReach(ForwardedReach forwarded) {
    this(forwarded, API_PORT);
  }

  EitherReach(NodeReach forwarded, int apiPort) {
    this.forwarded = forwarded;
    this.apiPort = apiPort;
  }

  @Override
  public synchronized Optional<URI> reach(Pod pod, int port) {
    if (chosen.isEmpty()) {
      Optional<URI> address = direct.reach(pod, apiPort);
      if (address.isEmpty()) {
        return Optional.empty();
      }
      if (MemberProbe.isMember(pod, address.get())) {
        chosen = Optional.of(direct);
      } else if (forwarded.reach(pod, port).isPresent()) {
        chosen = Optional.of(forwarded);
      }
    }
    return chosen.flatMap(reach -> reach.reach(pod, port));
  }

  @Override
  public void close() {
    forwarded.close();
  }
}
