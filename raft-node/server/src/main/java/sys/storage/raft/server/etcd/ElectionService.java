package sys.storage.raft.server.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.CampaignRequest;
import sys.storage.raft.etcd.api.CampaignResponse;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.LeaderKey;
import sys.storage.raft.etcd.api.LeaderRequest;
import sys.storage.raft.etcd.api.LeaderResponse;
import sys.storage.raft.etcd.api.ProclaimRequest;
import sys.storage.raft.etcd.api.ProclaimResponse;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResignRequest;
import sys.storage.raft.etcd.api.ResignResponse;
import sys.storage.raft.etcd.api.TxnResponse;

/**
 * Runs elections among clients, which are unrelated to Raft's elections. The first client in a
 * {@link LockQueue} is the leader.
 */
final class ElectionService extends ElectionGrpc.ElectionImplBase {

  private final ReadableState state;
  private final LockQueue queue;
  private final QueueKeys keys;
  private final CallerAuthenticator authenticator;

  ElectionService(
      ReadableState state, LockQueue queue, QueueKeys keys, CallerAuthenticator authenticator) {
    this.state = state;
    this.queue = queue;
    this.keys = keys;
    this.authenticator = authenticator;
  }

  /** The response has the header of the moment when the candidate joined the queue, as in etcd. */
  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> out) {
    CoordinationCalls.answerAfter(
        out,
        waiter -> {
          QueueKeys.Entry entry =
              queue
                  .awaitTurn(request.getName(), request.getLease(), request.getValue(), waiter)
                  .entry();
          var leader =
              LeaderKey.newBuilder()
                  .setName(entry.name())
                  .setKey(entry.key())
                  .setRev(entry.created())
                  .setLease(entry.lease());
          return CampaignResponse.newBuilder().setHeader(entry.header()).setLeader(leader).build();
        });
  }

  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> out) {
    CoordinationCalls.answer(
        out,
        () -> {
          requireLeader(request.hasLeader());
          LeaderKey leader = request.getLeader();
          TxnResponse changed =
              keys.change(
                  leader.getKey(),
                  leader.getRev(),
                  request.getValue(),
                  keys.leaseFor(leader.getLease()));
          if (!changed.getSucceeded()) {
            throw EtcdErrors.unknown("election: not leader");
          }
          return ProclaimResponse.newBuilder().setHeader(changed.getHeader()).build();
        });
  }

  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> out) {
    CoordinationCalls.answer(
        out,
        () -> {
          requireLeader(request.hasLeader());
          LeaderKey leader = request.getLeader();
          return ResignResponse.newBuilder()
              .setHeader(keys.remove(leader.getKey(), leader.getRev()).getHeader())
              .build();
        });
  }

  private static void requireLeader(boolean isProvided) {
    if (!isProvided) {
      throw EtcdErrors.unknown("\"leader\" field must be provided");
    }
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> out) {
    CoordinationCalls.answer(
        out,
        () -> {
          RangeResponse first = keys.first(request.getName());
          if (first.getKvsCount() == 0) {
            throw EtcdErrors.unknown("election: no leader");
          }
          return LeaderResponse.newBuilder()
              .setHeader(first.getHeader())
              .setKv(first.getKvs(0))
              .build();
        });
  }

  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> out) {
    var responses = new FlowControlledSender<>((ServerCallStreamObserver<LeaderResponse>) out);
    CoordinationCalls.startLong(
        out,
        new ElectionObserver(
            state, keys, authenticator, request.getName(), responses, CallWaiter.ofCurrentCall()));
  }
}
