package sys.storage.raft.engine.store.lease;

/** The result of a client's request to renew a lease. */
public sealed interface RenewalResult {

  /** The lease was reset to its full TTL. */
  record Renewed(long seconds) implements RenewalResult {}

  /** The lease does not exist, or has expired and is about to be revoked. */
  record Over() implements RenewalResult {}

  /** This member cannot renew the lease, because another member leads or there is no leader. */
  record NotLeading() implements RenewalResult {}
}
