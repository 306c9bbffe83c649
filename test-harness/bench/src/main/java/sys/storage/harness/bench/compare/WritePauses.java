package sys.storage.harness.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;

/**
 * Measures the longest time without an acknowledged write, while a store is scaled and when its
 * leader is killed. Each of the first three members has one writer.
 */
final class WritePauses implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Outlasts an election, and the time for which etcd refuses to change its members. */
  private static final Duration REST = Duration.ofSeconds(6);

  /** etcd lets a write that it has sent to a dead leader run into its deadline. */
  private static final Duration DEADLINE = Duration.ofMillis(200);

  private static final Duration BETWEEN_WRITES = Duration.ofMillis(10);

  private final HttpStore store;
  private final List<ManagedChannel> channels;
  private final List<Figure> figures = new ArrayList<>();
  private long acknowledgedNanos = System.nanoTime();
  private long longestNanos;

  WritePauses(HttpStore store) {
    this.store = store;
    this.channels =
        store.members().addresses().stream()
            .map(it -> LoopbackCertificate.channel(it, Optional.empty()))
            .toList();
  }

  List<Figure> measure() throws InterruptedException {
    channels.forEach(member -> Thread.ofPlatform().daemon().start(() -> write(member)));
    Thread.sleep(REST);
    scale("scaling 3 -> 5", 5);
    scale("scaling 5 -> 3", 3);
    int leader =
        IntStream.range(0, channels.size())
            .filter(it -> leads(channels.get(it)))
            .findAny()
            .orElseThrow(() ->
                new LaboratoryException(
                    store.name() + " has no leader: try again on an idle machine"));
    during("the leader is killed", () -> store.members().processes().get(leader).kill());
    return List.copyOf(figures);
  }

  private void scale(String name, int voters) throws InterruptedException {
    during(
        name,
        () -> {
          long begin = System.nanoTime();
          store.resize(voters, LIMIT);
          figures.add(
              new Figure(
                  store.name(), name + ", duration", "s", (System.nanoTime() - begin) / 1e9));
        });
  }

  private void during(String name, Runnable event) throws InterruptedException {
    var _ = takeLongestNanos();
    event.run();
    Thread.sleep(REST);
    figures.add(
        new Figure(store.name(), name + ", longest write pause", "ms", takeLongestNanos() / 1e6));
  }

  private static boolean leads(ManagedChannel member) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(member)
            .withDeadlineAfter(REST)
            .status(StatusRequest.getDefaultInstance());
    return status.getLeader() == status.getHeader().getMemberId();
  }

  private void write(ManagedChannel member) {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(Store.KEY))
            .setValue(ByteString.copyFromUtf8(Store.VALUE))
            .build();
    while (!member.isShutdown()) {
      try {
        KVGrpc.newBlockingStub(member).withDeadlineAfter(DEADLINE).put(put);
        acknowledged();
      } catch (StatusRuntimeException _) {
        // The pause goes on.
      }
      LockSupport.parkNanos(BETWEEN_WRITES.toNanos());
    }
  }

  private synchronized void acknowledged() {
    long now = System.nanoTime();
    longestNanos = Math.max(longestNanos, now - acknowledgedNanos);
    acknowledgedNanos = now;
  }

  /** A pause that has not ended counts too. */
  private synchronized long takeLongestNanos() {
    long longest = Math.max(longestNanos, System.nanoTime() - acknowledgedNanos);
    longestNanos = 0;
    return longest;
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
