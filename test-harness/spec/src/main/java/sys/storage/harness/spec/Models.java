package sys.storage.harness.spec;

import java.util.List;
import java.util.stream.Stream;
import sys.storage.raft.core.SafetyMode;

/** The models that {@code make suite NAME=test-spec} checks. */
final class Models {

  private static final Bounds THREE = Bounds.ofVoters(3);
  private static final Bounds REPLACE = THREE.changingTo(2, 3, 4);
  private static final Bounds SHRINK = THREE.changingTo(1);
  private static final Bounds GROW = THREE.changingTo(1, 2, 3, 4, 5);
  private static final String LOST_COMMIT = "LeaderCompleteness";

  private Models() {}

  static List<Model> all(boolean deep) {
    return Stream.of(safe(deep), unsafe(), withoutOneRule()).flatMap(List::stream).toList();
  }

  private static List<Model> safe(boolean deep) {
    int more = deep ? 1 : 0;
    return List.of(
        Model.exhaustive("safe: elections", THREE.withCampaigns(2).withWrites(more)),
        Model.exhaustive("safe: writes", THREE.withCampaigns(1).withWrites(1 + more).withFaults(1)),
        Model.exhaustive(
            "safe: replace the leader", REPLACE.withLearners(1 - more).withCampaigns(1)),
        Model.exhaustive("safe: shrink", SHRINK.withCampaigns(1).withWrites(more)),
        Model.exhaustive(
            "safe: faults",
            Bounds.ofVoters(2).changingTo(2, 3).withCampaigns(1).withFaults(1 + more)),
        Model.random(
            "safe: 3 -> 5 -> 3",
            GROW.changingTo(3, 4, 5).withCampaigns(5).withWrites(3).withFaults(3),
            deep ? 5_000 : 200));
  }

  static List<Model> unsafe() {
    return List.of(
        Model.unsafe(SafetyMode.UNSAFE_EARLY_VOTE, GROW.withCampaigns(1).withWrites(1))
            .violating(LOST_COMMIT),
        Model.unsafe(SafetyMode.UNSAFE_NO_JOINT, GROW.withLearners(2).withCampaigns(1))
            .violating("StateMachineSafety"),
        Model.unsafe(
                SafetyMode.UNSAFE_IDENTITY_REUSE,
                THREE.withCampaigns(1).withWrites(1).withFaults(1))
            .violating(LOST_COMMIT));
  }

  private static List<Model> withoutOneRule() {
    Bounds shrink = SHRINK.withCampaigns(1);
    Bounds withLearner = THREE.withLearners(1).withCampaigns(1).withWrites(1);
    return List.of(
        Model.without("Rule4_LatestConfig", "PreviousConfig", shrink).violating(LOST_COMMIT),
        Model.without("Rule5_OwnTermCommitted", "Always1", shrink),
        Model.without("Rule5_ConfigCommitted", "Always1", shrink).violating(LOST_COMMIT),
        Model.without("Rule5_NotJoint", "Always1", THREE.changingTo(1, 2).changingTo(1))
            .violating("OneReconfigurationInFlight"),
        Model.without("Rule5_ExpectedIndex", "Always2", SHRINK)
            .violating("MonotonicConfigurationIndex"),
        Model.without("Rule5_CurrentEpoch", "Always2", SHRINK.withFaults(1))
            .violating("MonotonicConfigurationIndex"),
        Model.without("Rule6_OldMajority", "Always2", shrink).violating(LOST_COMMIT),
        Model.without("Rule6_NewMajority", "UnlessJoint", shrink).violating(LOST_COMMIT),
        Model.without("Rule7_CaughtUp", "Always2", REPLACE).violating("ReadinessGating"),
        Model.without("Rule8_OnlyVotersCount", "LearnerCounts", withLearner).violating(LOST_COMMIT),
        Model.without("Rule8_MayCampaign", "Always1", withLearner.withWrites(0)),
        Model.without(
                "Rule9_CountsAsAnyMember",
                "LeaderCountsAsVoter",
                THREE.changingTo(2).withCampaigns(1))
            .violating(LOST_COMMIT),
        Model.without(
            "Rule11_WasAdded", "Always1", Bounds.ofVoters(2).changingTo(2, 3).withCampaigns(1)));
  }
}
