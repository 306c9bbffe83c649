package sys.storage.raft.engine.store.query;

import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.ReadableRights;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnRequest;

/** A read that the leader answers. Each query states the content of its reply. */
public sealed interface LeaderQuery {
  /** One key of the HTTP API, as a page of {@link PageCodec} with at most one item. */
  record OneKey(Key key) implements LeaderQuery {}

  /**
   * Like {@link OneKey}, without the value. The precondition of a write needs this query, so it
   * requires no permission to read.
   */
  record KeyRevision(Key key) implements LeaderQuery {}

  /** A page of the HTTP API; see {@link PageCodec}. */
  record Page(RangeQuery range) implements LeaderQuery {}

  /** A {@code RangeResponse}. */
  record Range(RangeRequest request) implements LeaderQuery {}

  /** A {@code TxnResponse} of a transaction that only reads. */
  record Txn(TxnRequest request) implements LeaderQuery {}

  /** A {@code LeaseTimeToLiveResponse}. */
  record LeaseTimeToLive(long id, boolean withKeys) implements LeaderQuery {
    /** The most bytes of keys in a reply. */
    public static final int MAX_KEY_BYTES = 16 << 20;
  }

  /** A {@code LeaseLeasesResponse}. As in etcd, this read is not linearizable. */
  record LeaseList() implements LeaderQuery {}

  /**
   * Asks whether a member's users, roles and members are up to date. They rarely change, so a
   * lagging member can usually answer for them. The reply has only a header, or the query is
   * refused.
   */
  record SameUsersAndMembers(long accountsRevision, boolean authEnabled, long configurationIndex)
      implements LeaderQuery {
    public static SameUsersAndMembers as(MemberView member, ReadableRights state) {
      Accounts accounts = state.rights().accounts();
      return new SameUsersAndMembers(
          accounts.revision(), accounts.enabled(), member.status().configurationIndex());
    }
  }
}
