package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The {@link SafetyRules} on the placement of voters, judged by what was true when the operator
 * looked.
 */
final class PlacementRules {
  private PlacementRules() {}

  /** Tries the loss of each node, and of each zone if the condition promises that too. */
  static void faultToleranceIsTrue(Condition condition, Truth seen) {
    for (FakeNode lost : seen.places().values()) {
      boolean zones = lost.zone.isPresent() || !condition.getReason().equals("SurvivesNodeLoss");
      var left = new TreeMap<>(seen.places());
      left.values().removeIf(node -> zones ? node.zone.equals(lost.zone) : node.equals(lost));
      if (!seen.isQuorum(left.keySet())) {
        throw new Broken(
            "FaultToleranceIsTrue",
            "the status says %s, but %s runs as %s"
                .formatted(condition.getReason(), seen.configuration(), seen.places()));
      }
    }
    if (seen.places().isEmpty()) {
      throw new Broken(
          "FaultToleranceIsTrue",
          "the status says " + condition.getReason() + ", but no member runs");
    }
  }

  /**
   * Healing gives up a disk only while all other voters are healthy and form a majority.
   *
   * @param leaving the members whose claims the operator has seen terminating
   */
  static void healingKeepsMajorities(MemberId member, Truth seen, Set<MemberId> leaving) {
    List<MemberId> others =
        seen.active()
            .flatMap(Set::stream)
            .filter(voter -> !voter.name().equals(member.name()))
            .toList();
    List<MemberId> healthy =
        others.stream()
            .filter(voter -> seen.caughtUp().contains(voter) && !leaving.contains(voter))
            .toList();
    String text =
        "%s is given up, and of %s only %s are healthy"
            .formatted(member, seen.configuration(), healthy);
    if (!seen.isQuorum(healthy)) {
      throw new Broken("HealingKeepsMajorities", text);
    }
    if (!healthy.equals(others)) {
      throw new Broken("HealingWaitsForAllOthers", text);
    }
  }
}
