package sys.storage.raft.engine.state.etcd;

/**
 * Converts between the two numberings of revisions. An empty store is at revision 0 internally and
 * in the HTTP API, but at revision 1 in the etcd API.
 */
public final class EtcdRevisions {

  /** The revision of an empty store, in etcd's numbering. */
  public static final long FIRST = 1;

  private EtcdRevisions() {}

  /** Returns the number by which the etcd API knows an internal revision. */
  public static long toEtcd(long revision) {
    return revision + FIRST;
  }

  /** Returns the internal revision. The caller handles etcd's 0, which means "none given". */
  public static long fromEtcd(long etcdRevision) {
    return etcdRevision - FIRST;
  }
}
