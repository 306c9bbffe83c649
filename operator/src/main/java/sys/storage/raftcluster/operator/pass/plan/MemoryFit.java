package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.DataSize;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.workload.MemoryGuard;
import sys.storage.raftcluster.operator.workload.MemoryReduction;

/**
 * Refuses an update whose pods cannot hold the data. {@link MemoryGuard} keeps the former template
 * meanwhile, so the cluster can still be scaled, healed and woken.
 */
final class MemoryFit {

  private MemoryFit() {}

  /**
   * Waits for one pass if the size in the status would make the guard decide wrongly. That pass
   * records the current size. Also waits if the StatefulSet is gone, and with it the only template
   * that holds the data.
   */
  static Optional<Action> beforeWrites(Observation seen) {
    Optional<String> refusal = refusal(seen);
    boolean recorded =
        reduction(seen).filter(it -> it.isRefusedFor(seen.recorded().dataMiB())).isPresent();
    if (refusal.isEmpty() && recorded) {
      return Optional.of(
          Action.Hold.asBefore(
              HoldReason.RESTART_DEFERRED, "the data now fits the new pods, so the update begins"));
    }
    return refusal
        .filter(_ -> !recorded || seen.workload().replicas().isEmpty())
        .map(text -> Action.Hold.asBefore(HoldReason.MEMORY_TOO_SMALL, text));
  }

  /** Shows the refusal in place of rest, or of a wait that needs no person. */
  static Action reported(Observation seen, Action planned) {
    boolean idle =
        planned instanceof Action.Settled
            || (planned instanceof Action.Hold hold
                && !hold.reason().needsPerson()
                && hold.reason() != HoldReason.NO_LEADER);
    return refusal(seen)
        .filter(_ -> idle)
        .<Action>map(text -> new Action.Hold(HoldReason.MEMORY_TOO_SMALL, text, planned.step()))
        .orElse(planned);
  }

  /** Whether the data has outgrown the StatefulSet's template, which is not restored yet. */
  static boolean isOutgrown(Observation seen) {
    return reduction(seen).filter(MemoryReduction::hasBegun).isPresent()
        && refusal(seen).isPresent();
  }

  static Optional<String> refusal(Observation seen) {
    long data = DataSize.mebibytes(seen);
    return reduction(seen).filter(it -> it.isRefusedFor(data)).map(it -> it.refusal(data));
  }

  private static Optional<MemoryReduction> reduction(Observation seen) {
    return seen.workload().rollout().memory();
  }
}
