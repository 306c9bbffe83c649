package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeStreamResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;

/** A range that comes in parts, at any member. */
class RangeStreamTest extends SharedCluster {

  private static final int KEYS = 700;
  private static final int WRITES = 200;

  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(bytes("k/")).setRangeEnd(bytes("k0")).build();

  private long written;

  @BeforeAll
  void prepare() {
    EtcdClient client = cluster().etcd(cluster().leader());
    for (int i = 0; i < KEYS; i++) {
      written = client.put("k/%03d".formatted(i), "v".repeat(1_000));
    }
  }

  /** Etcd promises that: clients put the parts together in this way. */
  @Test
  void allPartsTogetherAreTheAnswerToRange() {
    RangeRequest.Builder request = ALL.toBuilder();
    var requests =
        List.of(
            ALL,
            request.clone().setKeysOnly(true).build(),
            request.clone().setCountOnly(true).build(),
            request.clone().setLimit(1).build(),
            request.clone().setLimit(600).build(),
            request.clone().setLimit(KEYS).build(),
            request.clone().setRevision(written - 10).build(),
            request.clone().setRevision(written + 1_000_000).build(),
            request.clone().setSerializable(true).build(),
            request.clone().setSortOrder(SortOrder.ASCEND).build(),
            request.clone().clearRangeEnd().build(),
            request.clone().setRangeEnd(bytes("a")).build(),
            RangeRequest.getDefaultInstance());
    for (TestNode node : cluster().nodes()) {
      EtcdClient client = cluster().etcd(node);
      for (RangeRequest asked : requests) {
        assertThat(client.streamed(asked)).as("%s", asked).isEqualTo(client.answer(asked));
      }
    }
  }

  @Test
  void eachPartIsSmallAndTheLastOneHasTheHeader() {
    Iterator<RangeStreamResponse> answers =
        cluster().etcd(cluster().follower()).keys.rangeStream(ALL);
    var parts = new ArrayList<RangeStreamResponse>();
    answers.forEachRemaining(parts::add);
    assertThat(parts).hasSizeGreaterThan(2);
    assertThat(parts).allMatch(part -> part.getSerializedSize() < 300_000);
    assertThat(parts.removeLast().getRangeResponse().getCount()).isEqualTo(KEYS);
    assertThat(parts).noneMatch(part -> part.getRangeResponse().hasHeader());
  }

  /** The member that is asked has to know what another one has just acknowledged. */
  @Test
  void aWriteAtAnotherMemberIsVisible() {
    EtcdClient writer = cluster().etcd(cluster().leader());
    EtcdClient reader = cluster().etcd(cluster().follower());
    RangeRequest fresh = RangeRequest.newBuilder().setKey(bytes("fresh")).build();
    for (int i = 0; i < WRITES; i++) {
      writer.put("fresh", "" + i);
      assertThat(reader.keys.rangeStream(fresh).next().getRangeResponse().getKvs(0).getValue())
          .isEqualTo(bytes("" + i));
    }
  }

  /** {@code kube-apiserver} goes on with Range then. */
  @Test
  void aSortTargetWithoutAnOrderIsServedOnlyWithinOnePart() {
    EtcdClient client = cluster().etcd(cluster().leader());
    client.put("s/a", "2");
    client.put("s/b", "1");
    RangeRequest.Builder byValue = ALL.toBuilder().setSortTarget(RangeRequest.SortTarget.VALUE);
    assertThat(client.streamed(byValue.build()).toString()).startsWith("UNIMPLEMENTED");
    RangeRequest small = byValue.setKey(bytes("s/")).setRangeEnd(bytes("s0")).build();
    assertThat(client.streamed(small)).isEqualTo(client.answer(small));
  }

  @Test
  void aSortedRangeIsNotStreamed() {
    EtcdClient client = cluster().etcd(cluster().leader());
    RangeRequest sorted = ALL.toBuilder().setSortOrder(SortOrder.DESCEND).build();
    assertThatThrownBy(() -> client.keys.rangeStream(sorted).next())
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            refusal ->
                assertThat(refusal.getStatus().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED));
  }

  @Test
  void withoutGrpcAPartIsALine() throws Exception {
    URI port = URI.create("http://" + cluster().follower().etcd());
    var answer =
        Http.send(
            port.resolve("/v3/kv/rangestream"),
            "POST",
            "{\"key\":\"ay8=\",\"range_end\":\"azA=\",\"limit\":600}");
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body().lines().toList())
        .hasSizeGreaterThan(1)
        .allMatch(line -> line.startsWith("{\"result\":{\"range_response\":{"))
        .last()
        .asString()
        .contains("\"more\":true,\"count\":\"700\"");
  }
}
