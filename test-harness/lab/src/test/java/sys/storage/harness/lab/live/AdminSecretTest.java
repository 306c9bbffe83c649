package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Annotations;

/** The secret of the admin API in the life of a cluster: asked for, replaced, deleted. */
@Tag("cluster")
@Tag("slow")
@Live
class AdminSecretTest {

  private static String current(TestCluster test) {
    return test.cluster().adminSecrets().values().getFirst();
  }

  private static boolean takes(TestCluster test, String secret) {
    var only = new AdminSecrets(List.of(secret));
    return test.members().stream()
        .allMatch(
            member -> test.admin(member, only).status(false) instanceof Answer.Ok<NodeStatus> _);
  }

  @Test
  void membersAskForItWhateverBecomesOfIt(Laboratory laboratory, Clusters clusters) {
    TestCluster test = clusters.create("guards", 3);
    String first = current(test);
    for (MemberView member : test.members()) {
      assertThat(test.admin(member, AdminSecrets.NONE).status(false))
          .isInstanceOfSatisfying(
              Answer.Refused.class,
              refused -> assertThat(refused.problem().type()).isEqualTo(Problem.UNAUTHORIZED));
    }

    test.cluster()
        .patch(
            "{\"metadata\":{\"annotations\":{\"%s\":\"now\"}}}"
                .formatted(Annotations.ROTATE_ADMIN_SECRET));
    test.awaitThat("there is another secret", () -> !current(test).equals(first));
    test.scale(1);
    String second = current(test);
    // A kubelet shows pods a new secret when it looks after them the next time.
    test.awaitThat("members take the new one", () -> takes(test, second));
    assertThat(takes(test, first)).as("the former one is good for a while").isTrue();

    laboratory.kubernetes().secrets().inNamespace("default").withName("guards-raft-admin").delete();
    test.awaitThat(
        "it is there again", () -> !test.cluster().adminSecrets().equals(AdminSecrets.NONE));
    test.scale(3);
  }
}
