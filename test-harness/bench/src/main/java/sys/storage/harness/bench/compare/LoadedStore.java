package sys.storage.harness.bench.compare;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;

/** A running store, and the benchmark program that loads it. */
public final class LoadedStore {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final EtcdMembers members;
  private final EtcdBenchmark benchmark;

  private LoadedStore(EtcdMembers members, EtcdBenchmark benchmark) {
    this.members = members;
    this.benchmark = benchmark;
  }

  /** Starts a cluster, and writes the key that the workloads read. */
  public static LoadedStore start(StoreStarter stores, StoreStarter.Kind kind)
      throws IOException, InterruptedException {
    EtcdBenchmark benchmark = EtcdBenchmark.prepare(stores.projectRoot, stores.directory);
    stores.stopLater(benchmark::stop);
    EtcdMembers members = stores.start(kind, List.of(), Optional.empty()).members();
    members.prepare(
        Optional.empty(),
        leader ->
            KVGrpc.newBlockingStub(leader)
                .withDeadlineAfter(LIMIT)
                .put(
                    PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(Store.KEY))
                        .setValue(ByteString.copyFromUtf8(Store.VALUE))
                        .build()));
    return new LoadedStore(members, benchmark);
  }

  EtcdMembers members() {
    return members;
  }

  public String name() {
    return members.store();
  }

  List<URI> addresses() {
    return members.addresses();
  }

  /** Runs a workload, and returns the members' CPU time per operation in microseconds. */
  public double measure(Workload workload) throws IOException, InterruptedException {
    return benchmark.measure(workload, members);
  }
}
