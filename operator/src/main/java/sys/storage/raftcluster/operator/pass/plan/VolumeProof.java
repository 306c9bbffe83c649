package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedProbe;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.workload.VolumeApproval;
import sys.storage.raftcluster.operator.workload.VolumeRequest;

/**
 * Establishes that the spec's storage class provides a volume, and records that as a {@link
 * VolumeApproval}. A move needs a probe for each generation of the spec, because the class may have
 * been deleted since the last one. The claim template alone may also follow a member's volume.
 */
final class VolumeProof {

  private VolumeProof() {}

  /** The steps that need no leader, so that a rollback also reaches a cluster that has none. */
  static Optional<Action> maintain(DesiredState desired, Observation seen) {
    return deleteProbe(desired, seen).or(() -> approveVolumeInUse(desired, seen));
  }

  /** The approval that a probe has earned for the current spec. */
  static Optional<VolumeApproval> probed(DesiredState desired) {
    return approval(desired).filter(it -> it.probedGeneration() == desired.volumes().generation());
  }

  private static Optional<VolumeApproval> approval(DesiredState desired) {
    return desired.volumes().approval().filter(it -> it.request().equals(desired.volume()));
  }

  /** The next step towards the approval to replace these claims. */
  static Action next(DesiredState desired, Observation seen, List<ObservedClaim> claims) {
    VolumeRequest wanted = desired.volume();
    if (seen.storage().probe().isEmpty()) {
      return new Action.ProbeVolume(wanted);
    }
    ObservedProbe probe = seen.storage().probe().get();
    if (probe.terminating() || !probe.current()) {
      return StorageMove.waiting("the earlier probe %s is being deleted".formatted(probe.pod()));
    }
    if (probe.mounted().isEmpty()) {
      return probe.failure().isEmpty()
          ? StorageMove.waiting(
              "pod %s tests a volume with %s".formatted(probe.pod(), wanted.text()))
          : StorageMove.refused(
              ("pod %s could not use a volume with %s (%s): correct the spec or the storage class,"
                      + " or delete the pod to try again")
                  .formatted(probe.pod(), wanted.text(), probe.failure().get()));
    }
    if (!wanted.accepts(probe.mounted().get())) {
      return StorageMove.refused(
          "Kubernetes changes a request for %s into %s: put those values into the spec"
              .formatted(wanted.text(), probe.mounted().get().text()));
    }
    return write(
        new VolumeApproval(
            wanted,
            desired.volumes().generation(),
            claims.stream().map(ObservedClaim::uid).toList()),
        ProgressReason.VOLUMES_APPROVED,
        "a volume with %s works: replace the members one at a time".formatted(wanted.text()));
  }

  static Action write(VolumeApproval approval, Reason reason, String text) {
    return new Action.Annotate(
        Annotations.APPROVED_VOLUMES, Optional.of(approval.text()), reason, text);
  }

  private static Optional<Action> deleteProbe(DesiredState desired, Observation seen) {
    return seen.storage()
        .probe()
        .filter(probe -> !probe.terminating())
        .filter(probe ->
            !probe.current()
                || probed(desired).isPresent()
                || StorageMove.due(desired, seen).isEmpty())
        .map(probe -> new Action.DeleteProbe(probe.pod(), probe.uid()));
  }

  /**
   * Lets the template follow a spec that names the class in use, or that takes a move back. The
   * size in the template matters only once a move may have lowered it.
   */
  private static Optional<Action> approveVolumeInUse(DesiredState desired, Observation seen) {
    VolumeRequest wanted = desired.volume();
    return seen.storage()
        .template()
        .filter(template -> !template.equals(wanted) && approval(desired).isEmpty())
        .filter(template ->
            desired.volumes().approval().isPresent()
                || !template.storageClass().equals(wanted.storageClass()))
        .filter(_ ->
            StorageMove.claimsOfMembers(desired, seen)
                .flatMap(claim -> seen.storage().requestOf(claim).stream())
                .anyMatch(wanted::accepts))
        .map(_ ->
            write(
                new VolumeApproval(wanted, 0, List.of()),
                ProgressReason.VOLUMES_APPROVED,
                "let new claims request " + wanted.text()));
  }
}
