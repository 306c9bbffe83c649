package sys.storage.raft.engine.standby;

import java.util.Optional;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.Admission;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/** Refuses the requests of clients that the cluster's role does not allow. Thread-safe. */
public final class StandbyAdmission implements Admission {

  private static final RetryableRefusal WAITING =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING,
          "the cluster has just restarted, and checks whether a standby has taken over");

  private static final RetryableRefusal RAISING =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING, "the cluster is raising its feature level");

  private final RaftNode node;
  private final ReadableState state;
  private final StoredPrimaryAccess access;
  private final FencingGracePeriod hold = new FencingGracePeriod(System.nanoTime());

  /**
   * The commit index at startup. Writes are refused until the member has replayed its log up to
   * this index, because until then its state may not show that the cluster has a standby.
   */
  private volatile long recoveredIndex;

  public StandbyAdmission(RaftNode node, ReadableState state, StoredPrimaryAccess access) {
    this.node = node;
    this.state = state;
    this.access = access;
  }

  /** Call this when the member has been recovered from its directory. */
  public void recovered() {
    recoveredIndex = node.member().map(member -> member.status().commitIndex()).orElse(0L);
  }

  @Override
  public Optional<RetryableRefusal> writeRefusal() {
    if (isRecovering()) {
      return Optional.of(
          new RetryableRefusal(
              RetryableRefusal.Why.NOT_LEADING, "the member is replaying its log"));
    }
    Lineage lineage = state.lineage();
    return readRefusal()
        .or(() -> Optional.of(RAISING).filter(_ -> state.featureLevel() < FeatureLevel.LOWEST))
        .or(() ->
            Optional.of(WAITING).filter(_ -> lineage.standbyTerm() > 0 && holdsWrites(lineage)));
  }

  private boolean isRecovering() {
    if (recoveredIndex > 0 && state.appliedIndex() >= recoveredIndex) {
      recoveredIndex = 0;
    }
    return recoveredIndex > 0;
  }

  /**
   * Returns whether writes must wait because a standby may have been promoted during an outage. No
   * wait is needed once every standby has requested the log in the leader's term, because none of
   * them has then been promoted.
   */
  private boolean holdsWrites(Lineage lineage) {
    Optional<CoreStatus> status = node.member().map(RaftMember::status);
    return status.filter(it -> lineage.awaitsStandbyIn(it.term()) && observe(it)).isPresent();
  }

  /** See {@link FencingGracePeriod#sawLeader}. */
  public boolean observe(CoreStatus status) {
    return status.leader().isPresent()
        && hold.sawLeader(status.role() == Role.LEADER, System.nanoTime());
  }

  @Override
  public Optional<RetryableRefusal> readRefusal() {
    Lineage lineage = state.lineage();
    return switch (lineage.role()) {
      case PRIMARY -> isNewStandby(lineage) ? standby() : Optional.empty();
      case STANDBY -> standby();
      case PROMOTING -> refusal("this standby cluster is being promoted: retry in a moment");
      case FENCED ->
          refusal(
              "a standby has taken over from this cluster: use the new primary, whose cluster ID is "
                  + lineage.successor().map(Object::toString).orElse("unknown"));
    };
  }

  @Override
  public boolean followsEtcd() {
    Lineage lineage = state.lineage();
    return (lineage.role().copies() || isNewStandby(lineage))
        && Primary.of(lineage, access.get()) instanceof Primary.Etcd;
  }

  @Override
  public boolean switchesFromEtcd() {
    return state.lineage().role() == ClusterRole.PROMOTING && followsEtcd();
  }

  /**
   * Whether the cluster was created as a standby but does not have that role yet. It gets the role
   * only a moment after its first election.
   */
  private boolean isNewStandby(Lineage lineage) {
    return state.revision() == 0 && lineage.equals(Lineage.NONE) && access.get().isPresent();
  }

  private Optional<RetryableRefusal> standby() {
    return refusal(
        "this cluster is a standby and serves only local reads: use the primary"
            + access.get().map(it -> " at " + String.join(", ", it.endpoints())).orElse(""));
  }

  private static Optional<RetryableRefusal> refusal(String text) {
    return Optional.of(new RetryableRefusal(RetryableRefusal.Why.STANDBY, text));
  }
}
