package sys.storage.harness.lab.robustness;

import java.nio.file.Path;
import java.time.Duration;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * The cluster of one run.
 *
 * @param journal the file that receives the times of the faults
 */
record Stage(
    Laboratory laboratory, Cluster cluster, Members members, Path journal, Terminal terminal) {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** Waits until the traffic has brought a member to a revision. */
  void awaitRevision(int ordinal, long revision) {
    String name = cluster.name() + "-" + ordinal;
    Await.until(
        "%s at revision %d".formatted(name, revision),
        LIMIT,
        () ->
            members.observe().stream()
                .anyMatch(member -> member.name().equals(name) && member.revision() >= revision),
        () -> members.observe().stream().map(MemberView::describe).toList().toString());
  }

  void awaitReady(int replicas) {
    cluster.awaitReady(replicas, LIMIT);
  }
}
