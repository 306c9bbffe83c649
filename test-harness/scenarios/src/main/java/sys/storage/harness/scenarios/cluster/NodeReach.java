package sys.storage.harness.scenarios.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.TlsMount;

/** How a program outside of the cluster gets to the ports of a pod. Any thread may call. */
public interface NodeReach extends AutoCloseable {

  int API_PORT = 8080;
  int ADMIN_PORT = 9090;

  /**
   * {@code http://host:port} that leads to the pod's port, {@code https} where the node has a
   * certificate; empty while the pod has no address.
   */
  Optional<URI> reach(Pod pod, int port);

  /** What a pod's node speaks. */
  static String scheme(Pod pod) {
    var names =
        new Names(Objects.requireNonNull(pod.getMetadata().getLabels().get(Labels.CLUSTER)));
    return TlsMount.isIn(pod.getSpec(), names) ? "https" : "http";
  }

  @Override
  void close();
}
