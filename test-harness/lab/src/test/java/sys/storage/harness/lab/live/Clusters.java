package sys.storage.harness.lab.live;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.laboratory.Laboratory;

/**
 * The clusters of one test. They are deleted when it is over; after a failure, when what there is
 * to see of them was gathered ({@link FailureReport}).
 */
final class Clusters implements AutoCloseable {

  private final Laboratory laboratory;
  private final Deque<Runnable> afterwards = new ConcurrentLinkedDeque<>();

  Clusters(Laboratory laboratory) {
    this.laboratory = laboratory;
  }

  /** Creates one and waits until every member is ready. */
  TestCluster create(String name, int replicas) {
    return create(name, replicas, Definition.TLS);
  }

  /**
   * The same, whatever the test run wants for all clusters.
   *
   * @param tls the value of {@code spec.tls}
   */
  TestCluster create(String name, int replicas, String tls) {
    var cluster = new TestCluster(laboratory, name);
    afterwards(cluster::close);
    cluster.create(replicas, tls);
    return cluster;
  }

  /** Where a pod serves clients, whether or not it is a voter's. */
  URI apiAddress(Pod pod) {
    return laboratory.reach().reach(pod, NodeReach.API_PORT).orElseThrow();
  }

  /** What else is to be done when the test is over; the last comes first. */
  void afterwards(Runnable what) {
    afterwards.push(what);
  }

  @Override
  public void close() {
    afterwards.forEach(Runnable::run);
  }
}
