package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raftcluster.operator.workload.VolumeApproval;

/**
 * The parts of the resource that a move of storage depends on, besides the size.
 *
 * @param storageClass empty if the spec names none
 * @param replace whether the user permits the operator to replace volumes
 * @param generation the generation of the spec
 */
public record DesiredVolumes(
    String storageClass, boolean replace, long generation, Optional<VolumeApproval> approval) {

  /** The volumes may have any class, and none is replaced. */
  public static final DesiredVolumes ANY = new DesiredVolumes("", false, 1, Optional.empty());
}
