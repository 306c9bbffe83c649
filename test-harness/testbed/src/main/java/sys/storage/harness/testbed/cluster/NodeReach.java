package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.Names;
import sys.storage.raftcluster.operator.workload.TlsMount;

/** How a program outside the Kubernetes cluster connects to the ports of a pod. Thread-safe. */
public interface NodeReach extends AutoCloseable {

  int API_PORT = 8080;
  int ETCD_PORT = 2379;
  int ADMIN_PORT = 9090;

  /**
   * Returns the {@code http://host:port} that leads to the pod's port, or empty if the pod has no
   * address yet. The scheme is {@code https} if the member has a certificate.
   */
  Optional<URI> reach(Pod pod, int port);

  /** Returns the URI scheme of the pod's member. */
  static String scheme(Pod pod) {
    var names =
        new Names(Objects.requireNonNull(pod.getMetadata().getLabels().get(Labels.CLUSTER)));
    return TlsMount.isIn(pod.getSpec(), names) ? "https" : "http";
  }

  @Override
  void close();
}
