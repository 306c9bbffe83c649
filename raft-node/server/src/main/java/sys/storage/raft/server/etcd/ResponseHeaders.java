package sys.storage.raft.server.etcd;

import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.etcd.api.ResponseHeader;

/**
 * Builds the {@code ResponseHeader} of etcd responses, which describes the member and its cluster.
 */
public final class ResponseHeaders {

  private ResponseHeaders() {}

  /** Returns a member's numeric id in the etcd protocol. */
  static long id(MemberId member) {
    return id(member.incarnation());
  }

  /** Returns the numeric id of a cluster or an incarnation. */
  public static long id(UUID uuid) {
    long id = uuid.getMostSignificantBits() ^ uuid.getLeastSignificantBits();
    return id == 0 ? 1 : id; // 0 means no member.
  }

  /** Returns a header with the current revision. */
  static ResponseHeader of(MemberView member) {
    return of(member, EtcdRevisions.toEtcd(member.revision()));
  }

  /**
   * @param etcdRevision the revision in etcd's numbering, where an empty store has revision 1
   */
  static ResponseHeader of(MemberView member, long etcdRevision) {
    return builder(member).setRevision(etcdRevision).build();
  }

  static ResponseHeader withoutRevision(MemberView member) {
    return builder(member).build();
  }

  private static ResponseHeader.Builder builder(MemberView member) {
    return ResponseHeader.newBuilder()
        .setClusterId(id(member.clusterId()))
        .setMemberId(id(member.self()))
        .setRaftTerm(member.status().term());
  }
}
