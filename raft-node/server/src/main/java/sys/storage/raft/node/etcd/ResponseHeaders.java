package sys.storage.raft.node.etcd;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.UUID;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.state.etcd.EtcdRevisions;

/**
 * Builds the {@code ResponseHeader} of etcd responses, which describes the member and its cluster.
 */
public final class ResponseHeaders {

  /** Every response has its header in this field. */
  private static final int HEADER_FIELD = 1;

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

  /**
   * Returns the log index of a forwarded write, or 0 if the request wrote nothing. The follower
   * waits until it has applied this index before it responds, so that its next read sees the write.
   */
  public static long executedIndex(Object answer) {
    return header(answer).getExecutedIndex();
  }

  /** Returns whether a response comes from the member's own cluster. */
  public static boolean isOfCluster(MemberView member, Object answer) {
    return header(answer).getClusterId() == id(member.clusterId());
  }

  /** Rewrites the header of another member's response, so that the client sees this member's id. */
  @SuppressWarnings("unchecked") // A builder makes messages of the class that it came from.
  public static <A> A ofThis(MemberView member, A answer) {
    ResponseHeader header =
        header(answer).toBuilder().clearExecutedIndex().setMemberId(id(member.self())).build();
    if (answer instanceof EncodedResponse encoded) {
      return (A) encoded.with(header);
    }
    var message = (Message) answer;
    return (A) message.toBuilder().setField(field(message), header).build();
  }

  private static ResponseHeader header(Object answer) {
    return answer instanceof Message message
        ? (ResponseHeader) message.getField(field(message))
        : ((EncodedResponse) answer).header();
  }

  private static FieldDescriptor field(Message answer) {
    return answer.getDescriptorForType().findFieldByNumber(HEADER_FIELD);
  }
}
