package sys.storage.harness.simulation.world.operator;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import sys.storage.harness.simulation.invariant.MembersInUse;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.workload.Names;

/** Safety rules for an operator's actions on pods and claims, which are identified by ordinal. */
final class OperatorRules {

  private final MembersInUse inUse;
  private final Names names;
  private final IntFunction<Optional<MemberId>> member;
  private final IntPredicate serves;

  /**
   * The ordinals of deleted pods that are not ready again, each with the operator that deleted it.
   */
  private final SortedMap<Integer, String> restarting = new TreeMap<>();

  /**
   * @param member the member that has run on the claim with this ordinal, if any
   * @param serves whether the pod is ready
   */
  OperatorRules(
      MembersInUse inUse,
      Names names,
      IntFunction<Optional<MemberId>> member,
      IntPredicate serves) {
    this.inUse = inUse;
    this.names = names;
    this.member = member;
    this.serves = serves;
  }

  /**
   * @param what the action about to be taken on the ordinal, for the violation message
   */
  void keepsMembers(int ordinal, String what) {
    member
        .apply(ordinal)
        .filter(inUse::isNamed)
        .ifPresent(used -> {
          throw new Violation(
              "OperatorKeepsMembers", "%s, and %s is a member".formatted(what, used));
        });
  }

  /**
   * Checks that an operator takes down only one ready voter at a time. Two operators that are
   * unaware of each other may take down two. The cluster recovers from each restart as from a
   * crash.
   *
   * @param late whether the operator has died or given up since it made the call
   */
  void restartsOneByOne(String operator, int ordinal, boolean late) {
    forgetWhoIsBack();
    restarting.remove(ordinal);
    restarting.forEach((earlier, by) -> {
      if (!late && serves.test(ordinal) && isVoter(earlier) && by.equals(operator)) {
        throw new Violation(
            "RestartsOneByOne",
            "%s is restarted while %s, which was restarted before, is not back"
                .formatted(names.pod(ordinal), names.pod(earlier)));
      }
    });
    restarting.put(ordinal, operator);
  }

  void forgetWhoIsBack() {
    restarting.keySet().removeIf(serves::test);
  }

  private boolean isVoter(int ordinal) {
    return member.apply(ordinal).filter(inUse::isVoter).isPresent();
  }
}
