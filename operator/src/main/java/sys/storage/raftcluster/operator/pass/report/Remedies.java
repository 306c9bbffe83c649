package sys.storage.raftcluster.operator.pass.report;

import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.plan.Healing;
import sys.storage.raftcluster.operator.pass.plan.Situation;
import sys.storage.raftcluster.operator.pass.plan.StrandedMember;
import sys.storage.raftcluster.operator.workload.Names;

/** Tells the user how a member gets to another place, and what healing does about it. */
final class Remedies {

  private Remedies() {}

  /** A volume that works on another Kubernetes node need not be given up. */
  static String ofStranded(ReportInputs it, Situation situation, StrandedMember member) {
    Healing.Decision healing = Healing.ofStranded(situation, member);
    return healing instanceof Healing.Decision.Wait(String why)
            && member.since().isPresent()
            && Healing.nodesOfVolume(situation, member.name()).findAny().isPresent()
        ? "bring that node back, or make sure that it is off and run kubectl delete node %s, so that the pod starts elsewhere with its volume; %s"
            .formatted(member.place(), why)
        : replace(it, member.name(), healing);
  }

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

  /** Adds to the scheduler's message which voter has taken the only place for the pod's volume. */
  static HealthDiagnosis.Trouble ofPod(ReportInputs it, ObservedPod pod, PodProblem problem) {
    ObservedTopology topology = it.seen().topology();
    Set<String> places =
        problem.kind() == PodProblem.Kind.UNSCHEDULABLE ? placesOf(it, pod) : Set.of();
    String advice =
        it.seen().pods().values().stream()
            .filter(other ->
                places.contains(topology.podNodes().getOrDefault(other.name(), ""))
                    && !places.containsAll(placesOf(it, other)))
            .findFirst()
            .map(other ->
                "; %1$s may be in the way, because it runs on %2$s, which the volume of %3$s needs. Delete the pod %1$s, whose volume also works elsewhere. If the remaining voters are no majority, writes pause until one of the two runs"
                    .formatted(other.name(), topology.podNodes().get(other.name()), pod.name()))
            .orElse("");
    return new HealthDiagnosis.Trouble(problem.kind().reason(), problem.text() + advice);
  }

  private static Set<String> placesOf(ReportInputs it, ObservedPod pod) {
    return Optional.ofNullable(it.seen().claims().get(pod.ordinal()))
        .filter(_ -> pod.equals(it.seen().pods().get(pod.ordinal())))
        .flatMap(it.seen().topology()::volumeOf)
        .map(ObservedVolume::nodes)
        .orElse(Set.of());
  }
}
