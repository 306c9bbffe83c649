package sys.storage.raft.node.etcd;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import sys.storage.raft.etcd.api.CampaignRequest;
import sys.storage.raft.etcd.api.CampaignResponse;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaderKey;
import sys.storage.raft.etcd.api.LeaderRequest;
import sys.storage.raft.etcd.api.LeaderResponse;
import sys.storage.raft.etcd.api.ProclaimRequest;
import sys.storage.raft.etcd.api.ProclaimResponse;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResignRequest;
import sys.storage.raft.etcd.api.ResignResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.state.KeyValueState;

/**
 * Runs elections among clients, which are unrelated to Raft's elections. The first client in a
 * {@link LockQueue} is the leader.
 */
final class ElectionService extends ElectionGrpc.ElectionImplBase {

  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  private final KeyValueState state;
  private final LockQueue line;

  ElectionService(KeyValueState state, LockQueue line) {
    this.state = state;
    this.line = line;
  }

  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
    var out = (ServerCallStreamObserver<CampaignResponse>) observer;
    BlockingCallRunner.startLong(
        out,
        () -> {
          LockQueue.Entry place =
              line.enter(request.getName(), request.getLease(), request.getValue());
          if (!line.awaitTurn(request.getName(), place, out::isCancelled)) {
            var unused = line.leave(place.key());
            throw Status.ABORTED
                .withDescription("etcdserver: the lease ended before the election was won")
                .asRuntimeException();
          }
          out.onNext(
              CampaignResponse.newBuilder()
                  .setHeader(place.header())
                  .setLeader(
                      LeaderKey.newBuilder()
                          .setName(request.getName())
                          .setKey(place.key())
                          .setRev(place.created())
                          .setLease(place.lease()))
                  .build());
          out.onCompleted();
        });
  }

  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
    var out = (ServerCallStreamObserver<ProclaimResponse>) observer;
    LeaderKey leader = request.getLeader();
    BlockingCallRunner.start(
        out,
        () -> {
          var put =
              PutRequest.newBuilder()
                  .setKey(leader.getKey())
                  .setValue(request.getValue())
                  .setLease(leader.getLease());
          Optional<ResponseHeader> header =
              line.change(
                  leader.getKey(),
                  leader.getRev(),
                  RequestOp.newBuilder().setRequestPut(put).build());
          out.onNext(
              ProclaimResponse.newBuilder()
                  .setHeader(header.orElseThrow(ElectionService::notLeader))
                  .build());
          out.onCompleted();
        });
  }

  private static RuntimeException notLeader() {
    return Status.UNKNOWN.withDescription("election: not leader").asRuntimeException();
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    var out = (ServerCallStreamObserver<LeaderResponse>) observer;
    BlockingCallRunner.start(
        out,
        () -> {
          RangeResponse first =
              line.first(request.getName())
                  .orElseThrow(
                      () ->
                          Status.UNKNOWN
                              .withDescription("election: no leader")
                              .asRuntimeException());
          out.onNext(response(first));
          out.onCompleted();
        });
  }

  private static LeaderResponse response(RangeResponse first) {
    return LeaderResponse.newBuilder()
        .setHeader(first.getHeader())
        .setKv(LockQueue.only(first))
        .build();
  }

  /** Streams the current leader, and every change of the leader or of its proclaimed value. */
  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    var out = (ServerCallStreamObserver<LeaderResponse>) observer;
    var responses = new FlowControlledSender<>(out);
    BlockingCallRunner.startLong(
        out,
        () -> {
          KeyValue told = KeyValue.getDefaultInstance();
          while (!out.isCancelled()) {
            responses.awaitReady();
            long seen = state.revision();
            told = tellLeader(request, told, responses);
            var unused = state.awaitRevision(seen + 1, LOOK_AGAIN);
          }
        });
  }

  /**
   * Sends the leader's entry if it has changed.
   *
   * @return the entry that the client knows, without its value, which may be large
   */
  private KeyValue tellLeader(
      LeaderRequest request, KeyValue told, FlowControlledSender<LeaderResponse> out) {
    Optional<RangeResponse> first = line.first(request.getName());
    KeyValue present =
        first.map(it -> LockQueue.only(it).toBuilder().clearValue().build()).orElse(told);
    if (!present.equals(told)) {
      out.send(response(first.orElseThrow()));
    }
    return present;
  }

  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
    var out = (ServerCallStreamObserver<ResignResponse>) observer;
    LeaderKey leader = request.getLeader();
    BlockingCallRunner.start(
        out,
        () -> {
          var deletion = DeleteRangeRequest.newBuilder().setKey(leader.getKey());
          Optional<ResponseHeader> header =
              line.change(
                  leader.getKey(),
                  leader.getRev(),
                  RequestOp.newBuilder().setRequestDeleteRange(deletion).build());
          var response = ResignResponse.newBuilder();
          header.ifPresent(response::setHeader);
          out.onNext(response.build());
          out.onCompleted();
        });
  }
}
