package sys.storage.raftcluster.operator.plan;

import java.util.Collection;

/**
 * Why the operator is waiting instead of acting. The reason's {@link #text} appears in conditions,
 * in events and in the log.
 */
public enum HoldReason {
  PAUSED("Paused"),
  WAITING_FOR_PODS("WaitingForPods"),
  FORMER_OBJECTS("FormerObjects"),
  NAME_TAKEN("NameTaken"),
  FORMER_DATA("FormerData"),
  FOREIGN_DATA("ForeignData"),
  COPIED_DATA("CopiedData"),
  NO_LEADER("NoLeader"),
  WAITING_FOR_COMMIT("WaitingForCommit"),
  RATE_LIMITED("RateLimited"),
  SCALE_IN_REFUSED("ScaleInRefused"),
  NO_TRANSFER_TARGET("NoTransferTarget"),
  STALE_CLAIM_RETAINED("StaleClaimRetained"),
  HIBERNATED("Hibernated"),
  HIBERNATION_REFUSED("HibernationRefused"),
  RECOVERY_REFUSED("RecoveryRefused"),
  REPLACEMENT_REFUSED("ReplacementRefused"),
  REPLACEMENT_DEFERRED("ReplacementDeferred"),
  RESTART_DEFERRED("RestartDeferred"),
  CERTIFICATE_REFUSED("CertificateRefused"),
  WAITING_FOR_CERTIFICATES("WaitingForCertificates"),
  ACCESS_UNUSABLE("AccessUnusable"),
  UPGRADE_NEEDED("UpgradeNeeded"),
  STANDBY_CALL_FAILS("StandbyCallFails"),
  WAITING_FOR_PRIMARY("WaitingForPrimary"),
  PROMOTING("Promoting");

  private final String text;

  HoldReason(String text) {
    this.text = text;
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

  /** The reason in Kubernetes' CamelCase form. */
  public String text() {
    return text;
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
          SCALE_IN_REFUSED,
          STALE_CLAIM_RETAINED,
          HIBERNATION_REFUSED,
          REPLACEMENT_REFUSED,
          RECOVERY_REFUSED,
          CERTIFICATE_REFUSED,
          ACCESS_UNUSABLE,
          UPGRADE_NEEDED,
          STANDBY_CALL_FAILS ->
          true;
      case PAUSED,
          WAITING_FOR_PODS,
          FORMER_OBJECTS,
          NO_LEADER,
          WAITING_FOR_COMMIT,
          RATE_LIMITED,
          NO_TRANSFER_TARGET,
          REPLACEMENT_DEFERRED,
          HIBERNATED,
          RESTART_DEFERRED,
          WAITING_FOR_CERTIFICATES,
          WAITING_FOR_PRIMARY,
          PROMOTING ->
          false;
    };
  }
}
