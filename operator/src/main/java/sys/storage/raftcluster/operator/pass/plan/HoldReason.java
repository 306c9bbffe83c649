package sys.storage.raftcluster.operator.pass.plan;

import java.util.Collection;
import sys.storage.raftcluster.operator.pass.reason.AuthReason;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.reason.TlsReason;

/**
 * Why the operator is waiting instead of acting. The {@link #reported} reason appears in
 * conditions, in events and in the log.
 */
public enum HoldReason {
  PAUSED(ProgressReason.PAUSED),
  WAITING_FOR_PODS(ProgressReason.WAITING_FOR_PODS),
  FORMER_OBJECTS(ProgressReason.FORMER_OBJECTS),
  NAME_TAKEN(HealthReason.NAME_TAKEN),
  FORMER_DATA(HealthReason.FORMER_DATA),
  FOREIGN_DATA(HealthReason.FOREIGN_DATA),
  COPIED_DATA(HealthReason.COPIED_DATA),
  NO_LEADER(HealthReason.NO_LEADER),
  WAITING_FOR_COMMIT(ProgressReason.WAITING_FOR_COMMIT),
  RATE_LIMITED(ProgressReason.RATE_LIMITED),
  MEMORY_TOO_SMALL(HealthReason.MEMORY_TOO_SMALL),
  SCALE_IN_REFUSED(HealthReason.SCALE_IN_REFUSED),
  NO_TRANSFER_TARGET(ProgressReason.NO_TRANSFER_TARGET),
  STALE_CLAIM_RETAINED(HealthReason.STALE_CLAIM_RETAINED),
  HIBERNATED(HealthReason.HIBERNATED),
  HIBERNATION_REFUSED(HealthReason.HIBERNATION_REFUSED),
  RECOVERY_REFUSED(HealthReason.RECOVERY_REFUSED),
  REPLACEMENT_REFUSED(HealthReason.REPLACEMENT_REFUSED),
  STORAGE_MOVE_REFUSED(HealthReason.STORAGE_MOVE_REFUSED),
  MOVING_STORAGE(ProgressReason.MOVING_STORAGE),
  REPLACEMENT_DEFERRED(ProgressReason.REPLACEMENT_DEFERRED),
  RESTART_DEFERRED(ProgressReason.RESTART_DEFERRED),
  CERTIFICATE_REFUSED(TlsReason.CERTIFICATE_REFUSED),
  WAITING_FOR_CERTIFICATES(TlsReason.WAITING_FOR_CERTIFICATES),
  WAITING_FOR_AUTH(AuthReason.WAITING_FOR_AUTH),
  ROOT_PASSWORD_UNUSABLE(AuthReason.ROOT_PASSWORD_UNUSABLE),
  AUTH_REFUSED(AuthReason.AUTH_REFUSED),
  ACCESS_UNUSABLE(StandbyReason.ACCESS_UNUSABLE),
  UPGRADE_NEEDED(HealthReason.UPGRADE_NEEDED),
  STANDBY_CALL_FAILS(StandbyReason.STANDBY_CALL_FAILS),
  WAITING_FOR_PRIMARY(StandbyReason.WAITING_FOR_PRIMARY),
  CANNOT_FOLLOW_ETCD(StandbyReason.CANNOT_FOLLOW_ETCD),
  SWITCHING(StandbyReason.SWITCHING),
  PROMOTING(StandbyReason.PROMOTING);

  @SuppressWarnings("ImmutableEnumChecker") // Every Reason is an enum constant.
  private final Reason reported;

  HoldReason(Reason reported) {
    this.reported = reported;
  }

  /**
   * Returns the message for a name conflict: the cluster needs a name, but a foreign object already
   * has it.
   *
   * @param objects the kind and name of each foreign object
   */
  public static String nameTaken(Collection<String> objects) {
    return ("%s already exists and does not belong to this cluster, so the operator leaves it alone:"
            + " delete it, or give the RaftCluster another name")
        .formatted(String.join(", ", objects));
  }

  /** The reason that users see. */
  public Reason reported() {
    return reported;
  }

  /** Whether the operator is idle on purpose, because the user paused or hibernated the cluster. */
  public boolean isRest() {
    return this == PAUSED || this == HIBERNATED;
  }

  /** Whether a person has to do something before the operator can go on. */
  public boolean needsPerson() {
    return switch (this) {
      case NAME_TAKEN,
          FORMER_DATA,
          FOREIGN_DATA,
          COPIED_DATA,
          MEMORY_TOO_SMALL,
          SCALE_IN_REFUSED,
          STALE_CLAIM_RETAINED,
          STORAGE_MOVE_REFUSED,
          HIBERNATION_REFUSED,
          REPLACEMENT_REFUSED,
          RECOVERY_REFUSED,
          CERTIFICATE_REFUSED,
          ROOT_PASSWORD_UNUSABLE,
          AUTH_REFUSED,
          ACCESS_UNUSABLE,
          UPGRADE_NEEDED,
          CANNOT_FOLLOW_ETCD,
          STANDBY_CALL_FAILS ->
          true;
      case PAUSED,
          WAITING_FOR_PODS,
          FORMER_OBJECTS,
          NO_LEADER,
          WAITING_FOR_COMMIT,
          RATE_LIMITED,
          MOVING_STORAGE,
          NO_TRANSFER_TARGET,
          REPLACEMENT_DEFERRED,
          HIBERNATED,
          RESTART_DEFERRED,
          WAITING_FOR_CERTIFICATES,
          WAITING_FOR_AUTH,
          WAITING_FOR_PRIMARY,
          SWITCHING,
          PROMOTING ->
          false;
    };
  }
}
