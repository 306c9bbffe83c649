package sys.storage.raft.node.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RangeStreamResponse;
import sys.storage.raft.node.http.RequestMemoryBudget;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.state.EtcdRangePartReader;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.EtcdFailure;

/** Reads a range of any size from this member's state, and streams it in parts. */
final class RangeStreamTask implements BlockingCallRunner.Work {

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final KvService keys;
  private final KeyValueState state;
  private final RaftMember member;
  private final CallerAuthenticator credentials;
  private final RequestMemoryBudget memory;
  private final RangeRequest request;
  private final FlowControlledSender<RangeStreamResponse> out;

  RangeStreamTask(
      KvService keys,
      KeyValueState state,
      RaftMember member,
      CallerAuthenticator credentials,
      RequestMemoryBudget memory,
      RangeRequest request,
      ServerCallStreamObserver<RangeStreamResponse> out) {
    this.keys = keys;
    this.state = state;
    this.member = member;
    this.credentials = credentials;
    this.memory = memory;
    this.request = request;
    this.out = new FlowControlledSender<>(out);
  }

  @Override
  public void run() throws InterruptedException {
    if (!request.getSerializable()) {
      awaitNewest();
    }
    try {
      state
          .rights()
          .require(Use.READ, credentials.caller(), request.getKey(), request.getRangeEnd());
      var parts = new EtcdRangePartReader(state, request);
      while (!parts.ended()) {
        out.awaitReady();
        send(parts.next());
      }
      out.end();
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
  }

  /**
   * Waits until this member is up to date. A linearizable read of one key, here or at the leader,
   * gives the revision to wait for.
   */
  private void awaitNewest() throws InterruptedException {
    RangeRequest first =
        RangeRequest.newBuilder().setKey(request.getKey()).setCountOnly(true).build();
    long revision = keys.range(first).join().getHeader().getRevision();
    if (!state.awaitRevision(revision - EtcdRangeReader.FIRST_REVISION, PATIENCE)) {
      throw EtcdErrors.timedOut();
    }
  }

  private void send(RangeResponse part) {
    RequestMemoryBudget.Reservation taken = memory.newReservation();
    taken.take(part.getSerializedSize());
    try {
      RangeResponse whole =
          part.hasHeader()
              ? part.toBuilder()
                  .setHeader(ResponseHeaders.of(member, part.getHeader().getRevision()))
                  .build()
              : part;
      out.send(RangeStreamResponse.newBuilder().setRangeResponse(whole).build());
    } finally {
      taken.giveBack();
    }
  }
}
