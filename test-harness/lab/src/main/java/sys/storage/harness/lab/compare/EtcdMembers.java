package sys.storage.harness.lab.compare;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import sys.storage.harness.lab.cluster.ResidentMemory;
import sys.storage.harness.lab.laboratory.BackgroundProcess;

/**
 * The members of a store that serves the etcd API.
 *
 * @param store the name of the store
 * @param addresses the addresses of the members' etcd API, with the leader first
 * @param httpPut a write to the leader that does not use gRPC
 */
public record EtcdMembers(
    String store, List<URI> addresses, HttpPut httpPut, List<BackgroundProcess> processes) {

  /** Returns the total CPU time of all members since they started. */
  public long processorNanos() {
    return processes.stream().mapToLong(Metrics::processorNanos).sum();
  }

  /** Returns the highest resident memory of any member. */
  public long residentBytes() {
    return processes.stream()
        .flatMapToLong(process -> ResidentMemory.bytesOf(process.pid()).stream())
        .max()
        .orElse(0);
  }

  /** Returns the highest private memory of any member. Only Linux reports it. */
  public OptionalLong privateBytes() {
    return processes.stream()
        .flatMapToLong(process -> ResidentMemory.privateBytesOf(process.pid()).stream())
        .max();
  }

  List<Figure> memory(String when) {
    var figures = new ArrayList<Figure>();
    figures.add(
        new Figure(store, when + ", resident memory of a member", "MB", residentBytes() / 1e6));
    privateBytes()
        .ifPresent(
            it ->
                figures.add(
                    new Figure(store, when + ", private memory of a member", "MB", it / 1e6)));
    return figures;
  }
}
