package sys.storage.raftcluster.operator.workload;

/** The ports of a member. */
public final class Ports {

  /** Key-value API, health and metrics. */
  public static final int CLIENT = 8080;

  /** The etcd v3 API. */
  public static final int ETCD = 2379;

  /** Raft messages between members. */
  public static final int PEER = 9000;

  /** The admin API, which the operator calls. */
  public static final int ADMIN = 9090;

  private Ports() {}
}
