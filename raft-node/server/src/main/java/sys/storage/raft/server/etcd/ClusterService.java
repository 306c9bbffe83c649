package sys.storage.raft.server.etcd;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.Member;
import sys.storage.raft.etcd.api.MemberAddRequest;
import sys.storage.raft.etcd.api.MemberAddResponse;
import sys.storage.raft.etcd.api.MemberListRequest;
import sys.storage.raft.etcd.api.MemberListResponse;
import sys.storage.raft.etcd.api.MemberPromoteRequest;
import sys.storage.raft.etcd.api.MemberPromoteResponse;
import sys.storage.raft.etcd.api.MemberRemoveRequest;
import sys.storage.raft.etcd.api.MemberRemoveResponse;
import sys.storage.raft.etcd.api.MemberUpdateRequest;
import sys.storage.raft.etcd.api.MemberUpdateResponse;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.tls.NodeTls;

/** Lists the members. Refuses membership changes, which go through the admin API. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {

  private final LocalMember self;
  private final LinearizableQueryExecutor queries;
  private final PeerAddresses addresses;
  private final Optional<NodeTls> tls;

  /**
   * @param tls empty if the node does not use TLS
   */
  ClusterService(
      LocalMember self,
      LinearizableQueryExecutor queries,
      PeerAddresses addresses,
      Optional<NodeTls> tls) {
    this.self = self;
    this.queries = queries;
    this.addresses = addresses;
    this.tls = tls;
  }

  @Override
  public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> out) {
    EtcdRequestRouter.respond(
        request.getLinearizable()
            ? queries.ask(request, (member, _) -> members(member))
            : CompletableFuture.completedFuture(members(self.present())),
        out);
  }

  private MemberListResponse members(MemberView member) {
    var response = MemberListResponse.newBuilder().setHeader(ResponseHeaders.of(member));
    // Clients connect to these URLs, and may not be set up for TLS yet. Advertise https only once
    // TLS is required.
    String scheme = tls.filter(NodeTls::isRequired).isPresent() ? "https" : "http";
    var configuration = member.status().configuration();
    for (MemberId each : configuration.members()) {
      response.addMembers(
          Member.newBuilder()
              .setID(ResponseHeaders.id(each))
              .setName(each.name())
              .addPeerURLs(scheme + addresses.peer(each).toString().substring("ws".length()))
              .addClientURLs(
                  addresses
                      .advertisedEtcd(each)
                      .orElse(scheme + addresses.etcd(each).toString().substring("http".length())))
              .setIsLearner(!configuration.isVoter(each)));
    }
    return response.build();
  }

  private static void refuse(StreamObserver<?> out) {
    out.onError(
        Status.UNIMPLEMENTED
            .withDescription(
                "etcdserver: members change through joint consensus. "
                    + Remedy.CHANGE_VOTERS.text())
            .asRuntimeException());
  }

  @Override
  public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> out) {
    refuse(out);
  }

  @Override
  public void memberRemove(MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> out) {
    refuse(out);
  }

  @Override
  public void memberUpdate(MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> out) {
    refuse(out);
  }

  @Override
  public void memberPromote(
      MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> out) {
    refuse(out);
  }
}
