package sys.storage.raftcluster.operator.pass.report;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/**
 * Recognises a member that is away because the operator restarts or replaces it. That is no fault,
 * unless its pod has a problem or is overdue, or a second member is away too.
 */
final class PlannedRestart {
  private PlannedRestart() {}

  /** Returns the work to report, if such a member is the only one that is away. */
  static Optional<Verdict> of(ReportInputs it) {
    if (it.desired().replicas() == 0) {
      return Optional.empty();
    }
    List<Integer> away = voters(it).filter(ordinal -> !takesPart(it, ordinal)).toList();
    return away.size() == 1 && hasBegun(it, away.getFirst()) && isComingBack(it, away.getFirst())
        ? Optional.of(
            new Verdict(
                true,
                ProgressReason.PLANNED_RESTART,
                "the operator has stopped %s as planned, and waits for its new pod"
                    .formatted(it.desired().names().pod(away.getFirst()))))
        : Optional.empty();
  }

  /**
   * Only the previous status shows who deleted a pod. It may be about another one, such as a
   * removed member's.
   */
  private static boolean hasBegun(ReportInputs it, int ordinal) {
    Pattern subject =
        Pattern.compile(
            "(pod |claim data-|stopped )"
                + Pattern.quote(it.desired().names().pod(ordinal))
                + "[: ]");
    return it.before().conditions().stream()
        .filter(old -> subject.matcher(String.valueOf(old.getMessage())).find())
        .anyMatch(old ->
            Stream.of(
                    ProgressReason.POD_RESTARTED,
                    ProgressReason.POD_FORCE_DELETED,
                    ProgressReason.CLAIM_DELETED,
                    ProgressReason.VOLUME_RELEASED,
                    ProgressReason.PLANNED_RESTART)
                .anyMatch(reason -> reason.matches(old)));
  }

  private static Stream<Integer> voters(ReportInputs it) {
    return it.voterNames().stream()
        .flatMap(name -> it.desired().names().ordinal(name).stream().boxed());
  }

  private static boolean takesPart(ReportInputs it, int ordinal) {
    ObservedPod pod = it.seen().pods().get(ordinal);
    return pod != null
        && !pod.terminating()
        && pod.readiness().hasServed()
        && it.seen()
            .node(ordinal)
            .filter(node ->
                it.situation().stream().allMatch(s -> s.live().contains(node.member().id())))
            .isPresent();
  }

  private static boolean isComingBack(ReportInputs it, int ordinal) {
    ObservedPod pod = it.seen().pods().get(ordinal);
    if (pod == null) {
      return it.seen().workload().notCreated().isEmpty();
    }
    return pod.problem().isEmpty()
        && (pod.terminating()
            || switch (pod.readiness()) {
              case DOWN, STARTING -> true;
              // A successor is not ready until it has copied the data, however long that takes.
              case OVERDUE -> it.step() != ReconfigStep.NONE && it.seen().node(ordinal).isPresent();
              case LOST, READY, STEADY -> false;
            });
  }
}
