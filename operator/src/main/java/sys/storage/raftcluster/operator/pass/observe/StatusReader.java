package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.MemberRole;
import sys.storage.raftcluster.api.MemberStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;

/** Reads back what the operator wrote into a status. */
public final class StatusReader {

  private static final Logger LOG = LoggerFactory.getLogger(StatusReader.class);

  /** Type of the condition that says whether a change is being made. */
  public static final String PROGRESSING = "Progressing";

  /** Type of the condition that says whether a standby copies its primary. */
  public static final String REPLICATING = "Replicating";

  private StatusReader() {}

  public static RecordedStatus of(RaftClusterStatus status) {
    return new RecordedStatus(
        clusterId(status),
        status.configurationIndex() > 0,
        time("lastReconfigAt", status.lastReconfigAt()),
        status.currentReconfigStep(),
        growthRefused(status),
        members(status),
        time("lastReconfigEndedAt", status.lastReconfigEndedAt()),
        status.dataMiB());
  }

  /** Returns the start time of the change that the status shows as in progress. */
  public static Optional<Instant> progressingSince(RaftClusterStatus status) {
    return status.conditions().stream()
        .filter(condition -> PROGRESSING.equals(condition.getType()))
        .filter(condition -> "True".equals(condition.getStatus()))
        .findFirst()
        .map(Condition::getLastTransitionTime)
        .flatMap(since -> time("lastTransitionTime of Progressing", since));
  }

  /** Whether the status says that the cluster does not copy a primary, although it should. */
  public static boolean isNotReplicating(RaftClusterStatus status) {
    return status.conditions().stream()
        .anyMatch(it -> REPLICATING.equals(it.getType()) && "False".equals(it.getStatus()));
  }

  /** Whether the status says that the operator cannot reconcile the cluster. */
  public static boolean operatorFails(RaftClusterStatus status) {
    return status.conditions().stream()
        .anyMatch(it -> it.getType().equals("Degraded") && HealthReason.OPERATOR_FAILS.matches(it));
  }

  /** Whether the status has this condition, and it is true. */
  public static boolean holds(RaftClusterStatus status, String type) {
    return status.conditions().stream()
        .anyMatch(it -> type.equals(it.getType()) && "True".equals(it.getStatus()));
  }

  private static Set<String> members(RaftClusterStatus status) {
    return status.members().stream()
        .filter(member -> member.role() != MemberRole.OUTSIDE)
        .map(MemberStatus::nodeID)
        .collect(toSet());
  }

  private static boolean growthRefused(RaftClusterStatus status) {
    return status.conditions().stream().anyMatch(HealthReason.STORAGE_GROWTH_REFUSED::matches);
  }

  /**
   * Parses the cluster ID. An invalid ID counts as absent, because the members know the real one.
   */
  private static Optional<UUID> clusterId(RaftClusterStatus status) {
    if (status.clusterId().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(UUID.fromString(status.clusterId()));
    } catch (IllegalArgumentException e) {
      LOG.warn(
          "status.clusterId '{}' is not a valid cluster ID and is ignored", status.clusterId());
      return Optional.empty();
    }
  }

  private static Optional<Instant> time(String name, String value) {
    try {
      return value.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(value));
    } catch (DateTimeException e) {
      LOG.warn("{} '{}' in the status is not a time and is ignored", name, value);
      return Optional.empty();
    }
  }
}
