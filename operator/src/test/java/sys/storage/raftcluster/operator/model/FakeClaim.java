package sys.storage.raftcluster.operator.model;

import java.util.Optional;
import sys.storage.raft.core.configuration.MemberId;

/** A claim; it stays, terminating, as long as its pod does. */
final class FakeClaim {

  final String uid;
  final MemberId member;
  boolean terminating;
  long bytes = 1 << 30;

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
}
