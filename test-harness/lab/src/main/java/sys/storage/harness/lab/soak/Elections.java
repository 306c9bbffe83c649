package sys.storage.harness.lab.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;

/** Forces elections by transferring leadership repeatedly. */
final class Elections {

  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final int TIMES = 3;

  private final Members members;

  Elections(Members members) {
    this.members = members;
  }

  /** Transfers leadership several times, and waits each time for a leader in a later term. */
  ActiveFault handOn() {
    List<String> leaders = new ArrayList<>();
    for (int time = 0; time < TIMES; time++) {
      MemberView before = Await.value("a leader", LIMIT, members::leader, () -> "no member leads");
      MemberView next =
          Await.value(
              "a leader in a later term",
              LIMIT,
              () -> afterTransfer(before),
              () -> "%s was asked to transfer leadership".formatted(before.describe()));
      leaders.add(next.name());
    }
    return new ActiveFault("to " + String.join(", ", leaders), () -> {});
  }

  /** Returns the leader if its term is later. Otherwise asks the leader again for a transfer. */
  private Optional<MemberView> afterTransfer(MemberView before) {
    Optional<MemberView> leader = members.leader();
    if (leader.isEmpty() || leader.get().term() > before.term()) {
      return leader;
    }
    if (leader.get().node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)) {
      var request =
          new AdminRequest.TransferLeader(
              status.clusterId().orElseThrow(), status.operatorEpoch(), Optional.empty());
      // The leader refuses if a transfer is in progress, or if no follower has caught up.
      var _ = members.admin(leader.get().pod()).map(admin -> admin.transferLeader(request));
    }
    return Optional.empty();
  }
}
