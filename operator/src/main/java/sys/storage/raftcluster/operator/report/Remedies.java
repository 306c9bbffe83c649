package sys.storage.raftcluster.operator.report;

import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.plan.Healing;
import sys.storage.raftcluster.operator.workload.Names;

/** Tells the user how a member gets to another place, and what healing does about it. */
final class Remedies {

  private Remedies() {}

  static String replace(ReportInputs it, String member, Healing.Decision healing) {
    Names names = it.desired().names();
    String claim = names.claim(names.ordinal(member).orElseThrow());
    boolean isMember =
        it.situation().stream()
            .flatMap(situation -> situation.configuration().members().stream())
            .anyMatch(id -> id.name().equals(member));
    String byHand =
        isMember
            ? "run kubectl annotate raftcluster -n %s %s %s=%s%s"
                .formatted(
                    it.cluster().getMetadata().getNamespace(),
                    names.cluster(),
                    Annotations.REPLACE_MEMBER,
                    member,
                    it.desired().retainStorage() ? " and delete claim " + claim : "")
            : "delete claim %s and the pod".formatted(claim);
    return switch (healing) {
      case Healing.Decision.Proceed _ -> "an automatic replacement is due";
      case Healing.Decision.Wait(String why) ->
          "to replace %s, %s; %s".formatted(member, byHand, why);
    };
  }
}
