package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/** What the operator found. A text that is not known is empty, a number is 0. */
public record RaftClusterStatus(
    @JsonPropertyDescription("Generation of the spec that this status reflects")
        long observedGeneration,
    @JsonPropertyDescription(
            "One-word summary of the cluster's state. See the conditions for details")
        Phase phase,
    @JsonPropertyDescription(
            "Either safe, or UNSAFE followed by the safety rule that the mode breaks")
        String mode,
    @JsonPropertyDescription(
            "Unique ID of the Raft cluster. The operator records it before it bootstraps the cluster")
        String clusterId,
    @JsonPropertyDescription("Name of the current leader") String leader,
    @JsonPropertyDescription("Raft term of the leader") long term,
    @JsonPropertyDescription("Number of pods") @StatusReplicas int replicas,
    @JsonPropertyDescription("Number of voting members whose pod is ready") int readyReplicas,
    @JsonPropertyDescription("Number of read replicas whose pod is ready") int readyReadReplicas,
    @JsonPropertyDescription("Label selector of the pods") @LabelSelector String selector,
    @JsonPropertyDescription("Current step of the membership change in progress")
        ReconfigStep currentReconfigStep,
    @JsonPropertyDescription(
            "State of the joint consensus change, during which decisions need a majority of both the"
                + " old and the new voters")
        JointState jointState,
    @JsonPropertyDescription("Log index of the current configuration") long configurationIndex,
    @JsonPropertyDescription("When the last membership change started") String lastReconfigAt,
    @JsonPropertyDescription("When the last membership change ended")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String lastReconfigEndedAt,
    @JsonPropertyDescription(
            "MiB of memory that the data takes on each member, rounded up by a few percent. The"
                + " operator refuses an update that leaves less")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        long dataMiB,
    @JsonPropertyDescription("Number of healthy members that can fail without stopping writes")
        int failureTolerance,
    @JsonPropertyDescription(
            "Size that every member's volume has reached. spec.storageSize cannot be set below"
                + " this value without spec.replaceVolumes")
        @Size(max = 32)
        String storageSize,
    @JsonPropertyDescription(
            "Newest image with which a member has been ready. Backups and the archive use it")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String image,
    @JsonPropertyDescription("URL of the etcd API for clients in this Kubernetes cluster")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String endpoint,
    @JsonPropertyDescription(
            "With TLS, the ConfigMap whose ca.crt verifies the members. It holds nothing else")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String caConfigMap,
    @JsonPropertyDescription(
            "The value of spec.access that is in effect: closed or open. The condition Closed says whether the members keep strangers out")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String access,
    @JsonPropertyDescription("The Secret with root's password, if the operator sets that password")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String rootSecret,
    @JsonPropertyDescription("Current members, and the pods of joining or removed members")
        List<MemberStatus> members,
    @JsonPropertyDescription("Safety violations that the members detected in an unsafe mode")
        List<String> violations,
    @JsonPropertyDescription(
            "Role and delay of a cluster that is a standby, was one, or has had one")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = StandbyState.class)
        StandbyState standby,
    @JsonPropertyDescription(
            "Current conditions of the cluster. docs/reference/conditions.md lists them all")
        List<Condition> conditions) {

  /** The condition that says how the newest backups ended; another controller writes it. */
  public static final String BACKED_UP = "BackedUp";

  /** The condition that says whether the newest backup could be restored; by the same one. */
  public static final String BACKUP_VERIFIED = "BackupVerified";

  /** The condition that says whether the log is being archived; by the same one. */
  public static final String LOG_ARCHIVED = "LogArchived";

  /** The condition that says which state a restore reached; by the same one. */
  public static final String RESTORED = "Restored";

  /** The condition that says whether the quorum survives the loss of a Kubernetes node or zone. */
  public static final String FAULT_TOLERANT = "FaultTolerant";

  /** The status of a cluster that no operator has looked at. */
  public static final RaftClusterStatus EMPTY =
      new RaftClusterStatus(
          0,
          Phase.PENDING,
          "",
          "",
          "",
          0,
          0,
          0,
          0,
          "",
          ReconfigStep.NONE,
          JointState.NONE,
          0,
          "",
          "",
          0,
          0,
          "",
          "",
          "",
          "",
          "",
          "",
          List.of(),
          List.of(),
          StandbyState.NONE,
          List.of());

  public RaftClusterStatus {
    phase = phase == null ? Phase.PENDING : phase;
    mode = mode == null ? "" : mode;
    clusterId = clusterId == null ? "" : clusterId;
    leader = leader == null ? "" : leader;
    selector = selector == null ? "" : selector;
    currentReconfigStep = currentReconfigStep == null ? ReconfigStep.NONE : currentReconfigStep;
    jointState = jointState == null ? JointState.NONE : jointState;
    lastReconfigAt = lastReconfigAt == null ? "" : lastReconfigAt;
    lastReconfigEndedAt = lastReconfigEndedAt == null ? "" : lastReconfigEndedAt;
    storageSize = storageSize == null ? "" : storageSize;
    image = image == null ? "" : image;
    endpoint = endpoint == null ? "" : endpoint;
    caConfigMap = caConfigMap == null ? "" : caConfigMap;
    access = access == null ? "" : access;
    rootSecret = rootSecret == null ? "" : rootSecret;
    members = members == null ? List.of() : List.copyOf(members);
    violations = violations == null ? List.of() : List.copyOf(violations);
    standby = standby == null ? StandbyState.NONE : standby;
    conditions = conditions == null ? List.of() : List.copyOf(conditions);
  }

  public RaftClusterStatus withMembers(List<MemberStatus> others) {
    return with(observedGeneration, others, conditions);
  }

  public RaftClusterStatus withConditions(List<Condition> others) {
    return with(observedGeneration, members, others);
  }

  public RaftClusterStatus withObservedGeneration(long generation) {
    return with(generation, members, conditions);
  }

  private RaftClusterStatus with(
      long generation, List<MemberStatus> members, List<Condition> conditions) {
    return new RaftClusterStatus(
        generation,
        phase,
        mode,
        clusterId,
        leader,
        term,
        replicas,
        readyReplicas,
        readyReadReplicas,
        selector,
        currentReconfigStep,
        jointState,
        configurationIndex,
        lastReconfigAt,
        lastReconfigEndedAt,
        dataMiB,
        failureTolerance,
        storageSize,
        image,
        endpoint,
        caConfigMap,
        access,
        rootSecret,
        members,
        violations,
        standby,
        conditions);
  }
}
