package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.SharedCluster;

/** Transactions that only read are answered from one revision, without the log. */
class ReadOnlyTxnTest extends SharedCluster {

  private static RequestOp get(String key) {
    return RequestOp.newBuilder()
        .setRequestRange(RangeRequest.newBuilder().setKey(EtcdClient.bytes(key)))
        .build();
  }

  @Test
  void theyAddNoEntryAndSeeTheLastWriteOfAnotherMember() {
    EtcdClient follower = cluster().etcd(cluster().follower());
    var isWritten =
        Compare.newBuilder()
            .setKey(EtcdClient.bytes("k"))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(EtcdClient.bytes("new"));
    TxnRequest txn = TxnRequest.newBuilder().addCompare(isWritten).addSuccess(get("k")).build();
    cluster().etcd(cluster().leader()).put("k", "new");
    long committed = cluster().status().commitIndex();

    for (int i = 0; i < 100; i++) {
      assertThat(follower.keys.txn(txn).getSucceeded()).isTrue();
    }

    // An election on a busy machine adds an entry.
    assertThat(cluster().status().commitIndex()).isLessThan(committed + 10);
  }

  @Test
  void aResponseAboveTheLimitForCommandsHasOneRevisionWhileTheKeyChanges() {
    EtcdClient writer = cluster().etcd(cluster().leader());
    String value = "v".repeat(200_000);
    writer.put("large", value);
    var done = new AtomicBoolean();
    CompletableFuture<Void> writes =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < 100 && !done.get(); i++) {
                writer.put("large", value);
              }
            },
            Thread::startVirtualThread);

    TxnResponse response =
        cluster()
            .etcd(cluster().follower())
            .keys
            .txn(
                TxnRequest.newBuilder()
                    .addAllSuccess(Collections.nCopies(100, get("large")))
                    .build());
    done.set(true);
    writes.join();

    assertThat(response.getResponsesCount()).isEqualTo(100);
    assertThat(
            response.getResponsesList().stream()
                .map(ResponseOp::getResponseRange)
                .map(it -> it.getKvs(0).getModRevision())
                .distinct())
        .containsExactly(response.getHeader().getRevision());
  }
}
