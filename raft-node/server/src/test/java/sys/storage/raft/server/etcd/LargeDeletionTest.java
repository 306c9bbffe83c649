package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.common.base.Stopwatch;
import com.google.common.base.Strings;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.RealNode;

/**
 * A real member with 96 MiB of heap deletes a million keys, with and without room for their
 * history.
 */
@Tag("long")
class LargeDeletionTest {

  private static final int KEYS = 1_000_000;
  private static final int KEYS_PER_WRITE = 10_000;
  private static final int NAME_BYTES = 16;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  private static WatchRequest watchOf(String prefix) {
    return WatchRequest.newBuilder()
        .setCreateRequest(
            WatchCreateRequest.newBuilder()
                .setKey(bytes(prefix + "/"))
                .setRangeEnd(bytes(prefix + "0"))
                .setFragment(true))
        .build();
  }

  private static void fill(EtcdClient client, long lease) {
    for (int first = 0; first < KEYS; first += KEYS_PER_WRITE) {
      var puts = TxnRequest.newBuilder();
      for (int i = first; i < first + KEYS_PER_WRITE; i++) {
        puts.addSuccessBuilder()
            .getRequestPutBuilder()
            .setKey(bytes("many/" + Strings.padStart(String.valueOf(i), NAME_BYTES, '0')))
            .setLease(lease);
      }
      client.keys.txn(puts.build());
    }
  }

  /**
   * Returns the header of the deletion's response. A busy machine may need longer than a member
   * lets any client wait. The outcome is then unknown, and a read finds it out.
   */
  private static ResponseHeader headerAfter(EtcdClient client, Supplier<ResponseHeader> deletion) {
    var waited = Stopwatch.createStarted();
    try {
      return deletion.get();
    } catch (StatusRuntimeException late) {
      assertThat(late).hasMessageEndingWith("etcdserver: request timed out");
      assertThat(waited.elapsed()).as("the wait for a long command").isGreaterThan(LONGEST_WAIT);
      var read = RangeRequest.newBuilder().setKey(bytes("other/k")).build();
      return await("the end of the deletion")
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
          .until(() -> client.keys.range(read).getHeader(), _ -> true);
    }
  }

  @ParameterizedTest
  @CsvSource({"1g, false, true", "176m, false, false", "256m, true, false"})
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void aMillionKeysGoInOneRevision(
      String memory, boolean byLease, boolean fits, @TempDir Path directory) throws Exception {
    int port = FreePorts.next();
    var variables =
        Map.of(
            "RAFT_DIRECT_MEMORY",
            memory,
            "RAFT_ETCD_PORT",
            String.valueOf(port),
            "RAFT_MAX_TXN_OPS",
            String.valueOf(KEYS_PER_WRITE));
    try (var node =
            RealNode.start(
                1, directory, MemberLauncher.onFreePorts(), "set -- \"$@\" --single;", variables);
        var client = new EtcdClient("127.0.7.1:" + port)) {
      long lease = client.grant(3_600);
      fill(client, byLease ? lease : 0);
      var ofDeleted = new Inbox<WatchResponse>();
      var ofOthers = new Inbox<WatchResponse>();
      WatchGrpc.newStub(client.channel()).watch(ofDeleted).onNext(watchOf("many"));
      WatchGrpc.newStub(client.channel()).watch(ofOthers).onNext(watchOf("other"));
      ResponseHeader before = ofDeleted.next().getHeader();
      assertThat(ofOthers.next().getCreated()).isTrue();

      var deletion =
          DeleteRangeRequest.newBuilder().setKey(bytes("many/")).setRangeEnd(bytes("many0"));
      var revocation = LeaseRevokeRequest.newBuilder().setID(lease);
      ResponseHeader after =
          headerAfter(
              client,
              () ->
                  byLease
                      ? client.leases.leaseRevoke(revocation.build()).getHeader()
                      : client.keys.deleteRange(deletion.build()).getHeader());

      assertThat(after.getRevision()).isEqualTo(before.getRevision() + 1);
      assertThat(after.getRaftTerm()).isEqualTo(before.getRaftTerm());
      client.put("other/k", "v");
      assertThat(
              client
                  .keys
                  .range(
                      RangeRequest.newBuilder()
                          .setKey(bytes("\0"))
                          .setRangeEnd(bytes("\0"))
                          .build())
                  .getCount())
          .isEqualTo(1);
      assertThat(ofOthers.next().getEventsCount()).isEqualTo(1);
      if (fits) {
        for (int seen = 0; seen < KEYS; ) {
          WatchResponse part = ofDeleted.next();
          assertThat(part.getCanceled()).isFalse();
          seen += part.getEventsCount();
        }
      } else {
        assertThat(ofDeleted.next().getCompactRevision()).isGreaterThan(after.getRevision());
      }
      assertThat(node.output()).doesNotContain("ERROR");
    }
  }
}
