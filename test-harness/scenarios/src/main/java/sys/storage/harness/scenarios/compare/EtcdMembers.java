package sys.storage.harness.scenarios.compare;

import java.net.URI;
import java.util.List;
import sys.storage.harness.scenarios.cluster.ResidentMemory;
import sys.storage.harness.scenarios.laboratory.BackgroundProcess;

/**
 * Members that clients of etcd can use.
 *
 * @param store its name
 * @param addresses of the ports for such clients, the leader's first
 * @param httpPut a write at the leader without gRPC
 */
record EtcdMembers(
    String store, List<URI> addresses, HttpPut httpPut, List<BackgroundProcess> processes) {

  /** Processor time of all members since they started. */
  long processorNanos() {
    return processes.stream().mapToLong(Metrics::processorNanos).sum();
  }

  /** Memory of the largest member. */
  long residentBytes() {
    return processes.stream()
        .flatMapToLong(process -> ResidentMemory.bytesOf(process.pid()).stream())
        .max()
        .orElse(0);
  }
}
