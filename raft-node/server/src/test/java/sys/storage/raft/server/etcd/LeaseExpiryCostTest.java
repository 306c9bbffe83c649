package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.engine.store.lease.StoredLeases;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Runs a second {@link Lessor} with its own clock on a real leader, and records what it asks for.
 */
class LeaseExpiryCostTest extends SharedCluster {

  /** So long that the member's own lessor expires nothing. */
  private static final long SECONDS = 1_000;

  private final AtomicLong now = new AtomicLong();
  private final Queue<Runnable> timers = new ConcurrentLinkedQueue<>();
  private final Queue<String> calls = new ConcurrentLinkedQueue<>();

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 1);
  }

  @Test
  void aCheckReadsOnlyTheLeasesThatHaveChanged() {
    RaftMember leader = leader();
    Lessor lessor = lessor(leader);
    grant(leader, 1, 100);
    lessor.look(leader);
    grant(leader, 101, 102);
    calls.clear();

    lessor.look(leader);
    lessor.look(leader);

    assertThat(calls).containsExactly("changes", "secondsOf", "secondsOf", "changes");
    assertThat(expireAll(lessor, leader)).containsExactly(102);
  }

  @Test
  void manyLeasesExpireInBatchesThatNeedNoFurtherCheck() {
    RaftMember leader = leader();
    grant(leader, 1, 600);
    assertThat(expireAll(lessor(leader), leader)).containsExactly(256, 256, 88);
  }

  @Test
  void leasesWithManyKeysExpireInSmallerBatches() {
    RaftMember leader = leader();
    grant(leader, 1, 15);
    EtcdClient client = cluster().etcd(cluster().leader());
    for (long id = 1; id <= 15; id++) {
      var puts = TxnRequest.newBuilder();
      for (int i = 0; i < 100; i++) {
        var put = PutRequest.newBuilder().setKey(EtcdClient.bytes(id + "/" + i)).setLease(id);
        puts.addSuccess(RequestOp.newBuilder().setRequestPut(put));
      }
      client.keys.txn(puts.build());
    }
    assertThat(expireAll(lessor(leader), leader)).containsExactly(11, 4);
  }

  /** Lets the TTL pass, and returns the sizes of the batches. */
  private List<Integer> expireAll(Lessor lessor, RaftMember leader) {
    for (long end = now.get() + TimeUnit.SECONDS.toNanos(SECONDS);
        now.get() <= end;
        now.addAndGet(Lessor.LOOK_NANOS)) {
      lessor.look(leader);
    }
    var batches = new ArrayList<Integer>();
    while (state(leader).leaseCount() > 0) {
      calls.clear();
      runNextTimer(); // The read round is complete.
      batches.add(Collections.frequency(calls, "revoke"));
      runNextTimer(); // The revocations are complete.
    }
    return batches;
  }

  private void runNextTimer() {
    await().atMost(TestCluster.PATIENCE).until(() -> !timers.isEmpty());
    timers.remove().run();
  }

  private RaftMember leader() {
    return cluster().leader().process().node().member().orElseThrow();
  }

  private static ReadableState state(RaftMember member) {
    return (ReadableState) member.state();
  }

  private static void grant(RaftMember leader, long firstId, long lastId) {
    LongStream.rangeClosed(firstId, lastId)
        .mapToObj(id -> LeaseGrantRequest.newBuilder().setID(id).setTTL(SECONDS).build())
        .map(grant -> leader.execute(EtcdCommand.encode(EtcdCommand.Kind.LEASE_GRANT, grant)))
        .toList()
        .forEach(result -> assertThat(result.join()).isInstanceOf(CommandResult.Executed.class));
  }

  private Lessor lessor(RaftMember leader) {
    var stored = new StoredLeases(state(leader));
    var recorded =
        (Lessor.Leases)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Lessor.Leases.class},
                (_, method, arguments) -> {
                  calls.add(method.getName());
                  return method.invoke(stored, arguments);
                });
    return new Lessor(
        recorded,
        new Scheduler() {
          @Override
          public long nanos() {
            return now.get();
          }

          @Override
          public void after(long nanos, Runnable task) {
            timers.add(task);
          }
        });
  }
}
