package sys.storage.raftcluster.api;

/** Annotations of a RaftCluster: orders that are given once and are not part of what it is. */
public final class Annotations {

  /**
   * The member whose disk is to be given up and replaced by an empty one: {@code demo-2}. The
   * operator removes the annotation when that disk is a member no more. An order that a file
   * declares stays where it is, and is carried out once.
   */
  public static final String REPLACE_MEMBER = RaftCluster.GROUP + "/replace-member";

  /**
   * The operator notes in this annotation the disk that is being replaced, as {@code
   * demo-2/<incarnation>/<UID of the claim>}, and the {@link #REPLACE_MEMBER} that is done but that
   * a file still declares.
   */
  public static final String REPLACEMENT = RaftCluster.GROUP + "/replacement";

  /**
   * The operator's record of its latest replacement under {@code spec.healing}. A replacement that
   * did not help is not repeated until this annotation is removed.
   */
  public static final String HEALING = RaftCluster.GROUP + "/healing";

  /**
   * The member that is to go on alone, as the only voter of a new Raft cluster, when a majority is
   * lost for good: {@code demo-1/<status.clusterId>}. The operator removes the annotation when the
   * new cluster has all its voters, unless a file declares it.
   */
  public static final String FORCE_NEW_CLUSTER = RaftCluster.GROUP + "/force-new-cluster";

  /** The operator notes the progress of {@link #FORCE_NEW_CLUSTER} in this annotation. */
  public static final String RECOVERY = RaftCluster.GROUP + "/recovery";

  /**
   * Written by the operator: the UIDs of the claims and read replica pods that may hold data of a
   * cluster that {@link #FORCE_NEW_CLUSTER} has replaced, separated by commas.
   */
  public static final String FORMER_DISKS = RaftCluster.GROUP + "/former-disks";

  /**
   * Written by the operator: the only pod to which the Services route clients, while a pod may run
   * on one of the {@link #FORMER_DISKS}.
   */
  public static final String SERVING_MEMBER = RaftCluster.GROUP + "/serving-member";

  /**
   * Any text: whenever it is another one, the secret of the admin API is replaced by a new one. The
   * text may stay.
   */
  public static final String ROTATE_ADMIN_SECRET = RaftCluster.GROUP + "/rotate-admin-secret";

  /**
   * The operator notes in this annotation the storage class and size that new claims may ask for,
   * and the claims that {@code spec.replaceVolumes} is replacing.
   */
  public static final String APPROVED_VOLUMES = RaftCluster.GROUP + "/approved-volumes";

  /**
   * Confirms what the members cannot prove during a move from etcd. The value is the code in {@code
   * status.standby.confirmation}. It may stay, because it confirms nothing else.
   */
  public static final String CONFIRM = RaftCluster.GROUP + "/confirm";

  private Annotations() {}
}
