package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import sys.storage.harness.testbed.check.AcknowledgedWrites;
import sys.storage.harness.testbed.check.Convergence;
import sys.storage.harness.testbed.check.FinalState;
import sys.storage.harness.testbed.check.RealTimeOrder;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.load.StateReader;

/** What became of the writes of a test, by its history and by what each member holds. */
record FinalJudgement(List<Verdict> verdicts) {

  /**
   * Reads every member.
   *
   * @param keys how many the load wrote to
   * @param reference the state by the cluster's own account, which all members have reached
   */
  static FinalJudgement of(
      Members members, HistoryRecorder history, int keys, FinalState reference) {
    var states = new TreeMap<String, FinalState>();
    for (MemberView member : members.observe()) {
      states.put(
          member.name(),
          StateReader.ofMember(
              members.access(),
              members.apiAddress(member).orElseThrow(),
              keys,
              reference.revision()));
    }
    return new FinalJudgement(
        List.of(
            AcknowledgedWrites.check(history.operations(), reference),
            RealTimeOrder.check(history.operations()),
            Convergence.check(reference, states)));
  }

  /**
   * @param othersWrote whether there are writes that no history knows: they count as revisions
   */
  void assertNothingLost(boolean othersWrote) {
    for (Verdict verdict : verdicts) {
      assertThat(verdict.violations())
          .as(verdict.check())
          .filteredOn(violation -> !(othersWrote && violation.contains("match no write")))
          .isEmpty();
    }
  }
}
