package sys.storage.raft.engine.state.read;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.LongStream;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;

/**
 * The leases, their keys, and who may use those keys.
 *
 * <p>Any thread may call these methods, but an event loop may call only those that never block.
 */
public interface ReadableLeases extends ReadableRights {

  /** Requires that the caller has permission for all keys that are attached to a lease. */
  void requireKeysOfLease(PermissionChecker.Use use, Caller caller, long id) throws EtcdFailure;

  /** Returns the granted TTL of each lease in seconds, by lease id. */
  SortedMap<Long, Long> leases();

  /** Returns the ids of the leases, with or without those that change meanwhile. Never blocks. */
  LongStream leaseIds();

  /** Returns the leases that were granted or revoked after a position. */
  LeaseJournal.Changes leaseChanges(LeaseJournal.Position since);

  /**
   * Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. Never
   * blocks, because Raft's event loop completes a renewal, and must not wait for a long command.
   */
  OptionalLong secondsOfLease(long id);

  /** Returns the next {@code limit} keys that are attached to a lease, in key order. */
  List<Key> keysOfLease(long id, Optional<Key> after, int limit);

  /** Returns the silent leases, which the caller must not change. Never blocks. */
  LeaseSilence leaseSilence();

  /** Returns the number of leases. Never blocks. */
  int leaseCount();

  /** Returns the number of leases by holder, which the caller must not change. Never blocks. */
  Ledger leaseHolders();
}
