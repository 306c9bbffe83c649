package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** Reasons that describe the health of a cluster, its members and their placement. */
public enum HealthReason implements Reason {
  AS_EXPECTED(
      "AsExpected",
      "`False`: no member has a problem. [`FaultTolerant`](#faulttolerant) judges their"
          + " placement.",
      ReportedIn.DEGRADED),
  LOCAL_VOLUMES_WITHOUT_HEALING(
      "LocalVolumesWithoutHealing",
      "`False`, as a warning: an [upgrade of the node"
          + " pool](../repair/lost-member.md#node-pools-with-local-volumes) can delete all volumes,"
          + " one after the other. Only a cluster of three or more replaces a lost member.",
      ReportedIn.DEGRADED),
  RESTORATION_FAILS(
      "RestorationFails",
      "The backup in `spec.restoreFrom` could not be loaded into the first member. The"
          + " message gives the cause. The operator retries.",
      ReportedIn.DEGRADED),
  MEMBERS_UNHEALTHY(
      "MembersUnhealthy",
      "The leader gets no response from the voters that `Degraded` names, so check their"
          + " pods. `status.failureTolerance` says how many more may fail.",
      ReportedIn.DEGRADED,
      ReportedIn.READY),
  NO_LEADER(
      "NoLeader",
      "The operator sees no leader. An election ends within seconds; otherwise check the"
          + " NetworkPolicies. If only the operator cannot reach the leader, clients may still be"
          + " served.",
      ReportedIn.DEGRADED,
      ReportedIn.READY,
      ReportedIn.PROGRESSING,
      ReportedIn.FAULT_TOLERANT,
      ReportedIn.REPLICATING),
  QUORUM_LOST(
      "QuorumLost",
      "A majority of the voters does not respond. Writes fail until their pods come back."
          + " The operator takes no action, because a wrong guess would lose writes. If the disks"
          + " are gone, see [recovery](../repair/lost-majority.md).",
      ReportedIn.READY,
      ReportedIn.DEGRADED),
  MEMORY_TOO_SMALL(
      "MemoryTooSmall",
      "The spec lowers the memory below what the data needs, so the pods keep their former"
          + " template. Set the size that the message names, or delete keys.",
      ReportedIn.DEGRADED),
  SCALE_IN_REFUSED(
      "ScaleInRefused",
      "Too few of the remaining voters are healthy to form a majority. Bring the unhealthy"
          + " ones back first, or revert `spec.replicas`.",
      ReportedIn.DEGRADED),
  HIBERNATION_REFUSED(
      "HibernationRefused",
      "`replicas` is 0, but a voter's claim was deleted while its pod is still running."
          + " Stopping the pod would delete the disk. Revert `replicas` so that the operator can"
          + " replace the member first. Without a leader, the operator treats every pod as a"
          + " voter's. A switch from etcd also delays hibernation, until it is complete or undone.",
      ReportedIn.DEGRADED),
  STORAGE_GROWTH_REFUSED(
      "StorageGrowthRefused",
      "The storage class does not allow volume expansion, and the message quotes the API"
          + " server. [Allow expansion, or revert `storageSize`](../operate/storage.md).",
      ReportedIn.DEGRADED,
      ReportedIn.VOLUMES_GROWN),
  STORAGE_MOVE_REFUSED(
      "StorageMoveRefused",
      "A volume differs from the spec, and the operator may not or cannot [move its"
          + " member](../operate/storage.md#move-to-other-volumes). The message names the next"
          + " step.",
      ReportedIn.DEGRADED),
  REPLACEMENT_REFUSED(
      "ReplacementRefused",
      "The annotation `storage.sys/replace-member` names an unknown member, the majority"
          + " still needs that member's disk, or `retainStorage` leaves it to you to [delete the"
          + " claim](../repair/lost-member.md#replace-a-member). The message says which.",
      ReportedIn.DEGRADED),
  RECOVERY_REFUSED(
      "RecoveryRefused",
      "The operator refuses the request in the annotation `storage.sys/force-new-cluster`."
          + " The message says why.",
      ReportedIn.DEGRADED),
  NEW_CLUSTER_FORCED(
      "NewClusterForced",
      "A new cluster was created from one member after the loss of a majority, and the"
          + " message gives that member's last log entry. The reason clears when the"
          + " [recovery](../repair/lost-majority.md) ends.",
      ReportedIn.DEGRADED,
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  FORMER_DATA(
      "FormerData",
      "A claim is older than this RaftCluster. Let its pod start, so that the operator can"
          + " see which data the claim holds. Delete the claim only if you do not need that data.",
      ReportedIn.DEGRADED),
  FOREIGN_DATA(
      "ForeignData",
      "A claim holds the data of another cluster, or of the cluster before a recovery. If"
          + " you do not need that data, delete the claim and the pod.",
      ReportedIn.DEGRADED),
  STALE_CLAIM_RETAINED(
      "StaleClaimRetained",
      "`retainStorage` kept the claim of a removed member, and a new member needs its name."
          + " Delete the claim and the pod.",
      ReportedIn.DEGRADED),
  COPIED_DATA(
      "CopiedData",
      "The disks were copied from a cluster in another namespace, so their members stay"
          + " inactive. The message contains the command that turns the copy into [a separate"
          + " cluster](../operate/restore.md).",
      ReportedIn.DEGRADED,
      ReportedIn.READY),
  POD_MADE_ELSEWHERE(
      "PodMadeElsewhere",
      "A pod was restored from another namespace and still looks for its peers in that"
          + " namespace. The operator replaces the pod.",
      ReportedIn.DEGRADED),
  NAME_TAKEN(
      "NameTaken",
      "An unrelated object has a name that the cluster needs. The operator leaves that"
          + " object alone. Delete the object, or give the RaftCluster another name.",
      ReportedIn.DEGRADED,
      ReportedIn.ENCRYPTED),
  REPAIR_REFUSED(
      "RepairRefused",
      "An object is missing or differs from its desired state, and the API server refuses"
          + " to write it. The message quotes the error. Typical causes are a quota, an admission"
          + " webhook or an invalid label. The operator retries every minute, and continues its"
          + " other work.",
      ReportedIn.DEGRADED),
  TOLERATED(
      "Tolerated",
      "`False`: some read replicas are not ready, or another writer, such as an admission"
          + " webhook, keeps reverting the field that the message names. The operator leaves that"
          + " object as it is.",
      ReportedIn.DEGRADED),
  STALE_OPERATOR(
      "StaleOperator",
      "Another operator with a higher epoch manages this cluster. Stop one of the two"
          + " operators, or turn on leader election.",
      ReportedIn.DEGRADED),
  KUBERNETES_REFUSES(
      "KubernetesRefuses",
      "The API server rejects the operator's writes. The message quotes the error. Typical"
          + " causes are a quota, an admission webhook or missing permissions. The operator"
          + " retries.",
      ReportedIn.DEGRADED),
  NODE_REFUSES(
      "NodeRefuses",
      "A member rejects an admin call with a permanent error. Its disk is full, its"
          + " `RAFT_SAFETY_MODE` differs from `spec`, or its release is older than the operator's."
          + " Let the operator restart outdated pods.",
      ReportedIn.DEGRADED),
  OPERATOR_FAILS(
      "OperatorFails",
      "The operator could not observe the cluster, or could not finish reconciling it. The"
          + " message says why. The rest of the status may be outdated and reflects the generation"
          + " in each condition's `observedGeneration`.",
      ReportedIn.DEGRADED),
  PODS_NOT_CREATED(
      "PodsNotCreated",
      "A quota, a limit range, Pod Security or a webhook refuses a pod or a claim. A"
          + " rolling update stops there. The operator retries within a minute, or at once if"
          + " `spec` changes.",
      ReportedIn.DEGRADED),
  FULL(
      "Full",
      "The cluster accepts no new data, because the volume or the memory for data is full."
          + " Delete keys, or [add room](../operate/storage.md).",
      ReportedIn.DEGRADED),
  UPGRADE_NEEDED(
      "UpgradeNeeded",
      "A member runs a release before 0.6.0, so the operator changes nothing but the image. Set `spec.image` to 0.6.0, and wait until the cluster is ready.",
      ReportedIn.DEGRADED,
      ReportedIn.UP_TO_DATE),
  FIELD_IGNORED(
      "FieldIgnored",
      "A field has no effect: the operator lacks the rights for it, or another writer keeps reverting it. The message says which.",
      ReportedIn.UP_TO_DATE),
  LIMITS_TOO_LOW(
      "LimitsTooLow",
      "A member's settings do not fit the real limits of its container, for example because an"
          + " admission policy has lowered them. The message gives the"
          + " [sizes](../operate/production.md#sizing-memory-and-disk). The cluster stays ready.",
      ReportedIn.DEGRADED),
  VOLUME_LOST(
      "VolumeLost",
      "A member's volume was deleted, or was local to a deleted Kubernetes node. The operator [replaces the member](../repair/lost-member.md#healing), and the message says what that waits for.",
      ReportedIn.DEGRADED),
  MEMBER_STRANDED(
      "MemberStranded",
      "A silent member's Kubernetes node is not ready, or no node that can mount its volume"
          + " accepts its pod. Bring the node back, uncordon it, or replace the member. The"
          + " message says what [healing](../repair/lost-member.md#healing) is waiting for.",
      ReportedIn.DEGRADED),
  POD_STUCK(
      "PodStuck",
      "A deleted pod is stuck in `Terminating`, because [its Kubernetes node is"
          + " dead](../repair/lost-member.md#a-kubernetes-node-that-died), or a finalizer holds"
          + " it.",
      ReportedIn.DEGRADED),
  IMAGE_PULL_FAILED(
      "ImagePullFailed",
      "Kubernetes cannot pull an image. Correct `spec.image`, and the operator replaces the"
          + " pod. If another tool added the container, correct the image there.",
      ReportedIn.DEGRADED),
  NODE_FAILS(
      "NodeFails",
      "The member [exited](../repair/messages.md#a-member), or did not answer its liveness"
          + " probe for five minutes. See `kubectl logs POD -c raft-node --previous`.",
      ReportedIn.DEGRADED),
  OOM_KILLED(
      "OOMKilled",
      "The member ran out of memory. Raise the limit in `spec.resources`.",
      ReportedIn.DEGRADED),
  EVICTED(
      "Evicted",
      "The pod or its Kubernetes node ran out of memory or disk. Raise `spec.resources`, or"
          + " free resources on the node.",
      ReportedIn.DEGRADED),
  CONTAINER_CONFIG_ERROR(
      "ContainerConfigError",
      "The container cannot be created. Usually a ConfigMap or Secret that `spec.env`"
          + " refers to is missing, so create it.",
      ReportedIn.DEGRADED),
  UNSCHEDULABLE(
      "Unschedulable",
      "The pod has been unschedulable for ten seconds. Check its anti-affinity first. Up to"
          + " Kubernetes 1.34, the scheduler can report bound claims as `unbound` for five"
          + " minutes: delete the pod, or use `volumeBindingMode: WaitForFirstConsumer`.",
      ReportedIn.DEGRADED),
  POD_NOT_STARTED(
      "PodNotStarted",
      "A volume cannot be mounted, the pod network is missing, or the pod waits for Velero."
          + " The operator does not update a waiting pod, because that would abort the restore. If"
          + " `velero restore get` shows completion, delete the pod. After a failure, delete the"
          + " namespace and restore again.",
      ReportedIn.DEGRADED),
  ALL_MEMBERS_READY(
      "AllMembersReady",
      "The cluster has the desired number of voters, and all their pods serve clients.",
      ReportedIn.READY),
  NOT_BORN(
      "NotBorn",
      "The cluster is being created. `Progressing` shows what the operator is waiting for.",
      ReportedIn.READY),
  RECONFIGURING(
      "Reconfiguring",
      "The membership is changing while the cluster serves clients. `Progressing` shows the"
          + " step.",
      ReportedIn.READY),
  PODS_NOT_READY(
      "PodsNotReady",
      "All voters are active, but some pods are not ready yet. If that lasts, check"
          + " `kubectl get pods`.",
      ReportedIn.READY),
  HIBERNATED(
      "Hibernated",
      "`spec.replicas` is 0, or has just been raised from 0. Raise it to wake the cluster,"
          + " or to start a new cluster for the first time.",
      ReportedIn.READY,
      ReportedIn.PROGRESSING),
  SURVIVES_ZONE_LOSS(
      "SurvivesZoneLoss", "`True`: any one node or zone may fail.", ReportedIn.FAULT_TOLERANT),
  SURVIVES_NODE_LOSS(
      "SurvivesNodeLoss",
      "`True`: any one node may fail. No voter's node has the label"
          + " `topology.kubernetes.io/zone`.",
      ReportedIn.FAULT_TOLERANT),
  MAJORITY_ON_ONE_NODE(
      "MajorityOnOneNode",
      "The loss of one Kubernetes node would leave no majority. Provide three nodes, and"
          + " then [replace the member](../repair/lost-member.md#replace-a-member) that the"
          + " message names, or turn on healing.",
      ReportedIn.FAULT_TOLERANT,
      ReportedIn.EVENTS),
  MAJORITY_IN_ONE_ZONE(
      "MajorityInOneZone",
      "The loss of one zone would leave no majority. Provide three zones, and then [replace"
          + " the member](../repair/lost-member.md#replace-a-member) that the message names, or"
          + " turn on healing. A node without a zone label counts towards every zone.",
      ReportedIn.FAULT_TOLERANT,
      ReportedIn.EVENTS),
  VOTERS_UNAVAILABLE(
      "VotersUnavailable",
      "`False`: too few voters are active. See `Degraded`.",
      ReportedIn.FAULT_TOLERANT),
  TOO_FEW_VOTERS(
      "TooFewVoters",
      "`False`: a cluster of one or two voters needs all of them. A hibernated cluster has"
          + " this reason too.",
      ReportedIn.FAULT_TOLERANT),
  NODES_UNREADABLE(
      "NodesUnreadable",
      "`Unknown`: the operator could not read Nodes or PersistentVolumes. Check its"
          + " [permissions](../start/install.md).",
      ReportedIn.FAULT_TOLERANT),
  SAFE(
      "Safe",
      "`True`: membership changes use learners and joint consensus.",
      ReportedIn.SAFETY_MODE),
  UNSAFE_EARLY_VOTE(
      "UnsafeEarlyVote",
      "The voter list is kept outside the log, which can lose acknowledged writes.",
      ReportedIn.SAFETY_MODE,
      ReportedIn.EVENTS),
  UNSAFE_NO_JOINT(
      "UnsafeNoJoint",
      "Voters change without a joint configuration, which can lose acknowledged writes.",
      ReportedIn.SAFETY_MODE,
      ReportedIn.EVENTS),
  UNSAFE_IDENTITY_REUSE(
      "UnsafeIdentityReuse",
      "A member that lost its disk keeps its identity, which can lose acknowledged writes.",
      ReportedIn.SAFETY_MODE,
      ReportedIn.EVENTS),
  VIOLATION(
      "Violation",
      "A member detected a safety violation, in an [unsafe"
          + " mode](../start/joint-consensus.md).",
      ReportedIn.EVENTS);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  HealthReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  @Override
  public Description description() {
    return description;
  }
}
