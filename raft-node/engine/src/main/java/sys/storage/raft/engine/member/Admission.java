package sys.storage.raft.engine.member;

import java.util.Optional;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;

/** Decides whether a member serves clients. A standby cluster serves only local reads. */
public interface Admission {

  /** Admits every request. */
  Admission OPEN = new Admission() {};

  /** Why a client's command is refused; empty if the member may propose it. */
  default Optional<RetryableRefusal> writeRefusal() {
    return Optional.empty();
  }

  /**
   * Why a linearizable read is refused even though the member has its cluster's latest state; empty
   * if the read may be answered.
   */
  default Optional<RetryableRefusal> readRefusal() {
    return Optional.empty();
  }

  /** Whether the cluster is a standby of an etcd, and has not taken over yet. */
  default boolean followsEtcd() {
    return false;
  }

  /** Whether the cluster is about to replace an etcd, so that a refused call had better wait. */
  default boolean switchesFromEtcd() {
    return false;
  }

  /**
   * Applies {@link #writeRefusal} to an encoded command. The internal commands of standby
   * replication are never refused.
   */
  default Optional<NodeBusyException> refusalOf(byte[] command) {
    return StandbyCodec.isOne(command)
        ? Optional.empty()
        : writeRefusal().map(refusal -> new NodeBusyException(refusal.why(), refusal.text()));
  }

  /** Applies {@link #readRefusal} to a read whose read index the leader has confirmed. */
  default ReadResult admit(ReadResult read) {
    Optional<RetryableRefusal> refusal = readRefusal();
    return refusal.isPresent() ? refusal.get() : read;
  }
}
