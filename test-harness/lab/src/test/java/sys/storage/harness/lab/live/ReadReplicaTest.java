package sys.storage.harness.lab.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.kv.ReadPreference;
import sys.storage.raftcluster.api.MemberRole;

/** Members that receive the log, answer reads, and never vote. */
@Tag("cluster")
@Live
@Tag("long")
class ReadReplicaTest {

  private static final int WRITES = 20;

  @Test
  void replicasAnswerReadsComeAndGoAndNeverVote(Clusters clusters) {
    TestCluster test = clusters.create("reading", 3);
    try (FollowingLoad _ = test.startLoad()) {
      ask(test, 2);
      test.awaitThat("two replicas serve", () -> serving(test) == 2);
      assertThat(roles(test, MemberRole.READ_REPLICA)).isEqualTo(2);
      assertThat(roles(test, MemberRole.VOTER) + roles(test, MemberRole.LEADER)).isEqualTo(3);

      for (Pod replica : test.cluster().readReplicas()) {
        assertShowsEachWriteAtOnce(test, clusters.apiAddress(replica));
      }

      Pod lost = test.cluster().readReplicas().getFirst();
      test.cluster().deletePodNow(lost.getMetadata().getName());
      test.awaitThat(
          "another pod has taken the place of the one that was lost",
          () -> serving(test) == 2 && !uids(test).contains(lost.getMetadata().getUid()));

      ask(test, 0);
      test.awaitThat("the replicas are gone", () -> test.cluster().readReplicas().isEmpty());
      test.awaitReady(3);
    }
    test.assertNothingLost(true);
  }

  private static void ask(TestCluster test, int replicas) {
    test.cluster().patch("{\"spec\":{\"readReplicas\":%d}}".formatted(replicas));
  }

  private static int serving(TestCluster test) {
    return test.cluster().status().readyReadReplicas();
  }

  private static List<String> uids(TestCluster test) {
    return test.cluster().readReplicas().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }

  private static long roles(TestCluster test, MemberRole role) {
    return test.cluster().status().members().stream()
        .filter(member -> member.role() == role)
        .count();
  }

  /** The replica alone is asked: a client that is sent to the leader would prove nothing. */
  private static void assertShowsEachWriteAtOnce(TestCluster test, URI replica) {
    Duration limit = Patience.stretched(Duration.ofSeconds(20));
    var voters = new KvClientOptions(test.apiAddresses(), limit, limit);
    try (var writer = new KvClient(voters, test.tls());
        var reader =
            new KvClient(
                new KvClientOptions(List.of(replica), limit, limit)
                    .withReads(new ReadPreference.Any()),
                test.tls())) {
      for (int i = 0; i < WRITES; i++) {
        String value = replica.getHost() + " " + i;
        assertThat(writer.put("greeting", value.getBytes(UTF_8))).isInstanceOf(Outcome.Done.class);
        assertThat(reader.get("greeting", Consistency.LINEARIZABLE))
            .isInstanceOfSatisfying(
                Outcome.Done.class,
                done ->
                    assertThat((Optional<?>) done.value())
                        .flatMap(found -> ((KvReply.Value) found).value())
                        .contains(value));
      }
    }
  }
}
