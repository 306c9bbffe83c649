package sys.storage.raftcluster.operator.model;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** A claim; it stays, terminating, as long as its pod does. */
final class FakeClaim {

  final String uid;
  final MemberId member;
  boolean terminating;
  long bytes = 1 << 30;
  String storageClass = "standard";

  /** Whether the operator has marked it. */
  boolean owned;

  /** The node on which the volume was created; empty until a pod is scheduled. */
  Optional<FakeNode> origin = Optional.empty();

  /** Whether the volume was lost with its node. */
  boolean destroyed;

  private int writes;

  FakeClaim(String uid, MemberId member) {
    this.uid = uid;
    this.member = member;
  }

  /** The name of the PersistentVolume of the claim with this UID. */
  static String volume(String uid) {
    return "volume-of-" + uid;
  }

  String version() {
    return uid + "." + writes;
  }

  void terminate() {
    terminating = true;
    writes++;
  }

  void own() {
    owned = true;
    writes++;
  }

  void grow(long wanted) {
    bytes = wanted;
    writes++;
  }

  /** Whether the spec lets the operator give up this claim for another class or a smaller size. */
  boolean isToMove(RaftClusterSpec spec) {
    return spec.replaceVolumes()
        && (!(spec.storageClassName().isEmpty() || spec.storageClassName().equals(storageClass))
            || bytes > Quantity.parse(spec.storageSize()).getNumericalAmount().longValue());
  }
}
