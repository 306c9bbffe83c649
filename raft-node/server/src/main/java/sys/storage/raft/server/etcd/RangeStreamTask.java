package sys.storage.raft.server.etcd;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.auth.PermissionChecker.Use;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRangeOrder;
import sys.storage.raft.engine.state.etcd.EtcdRangePartReader;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RangeStreamResponse;

/** Reads a range of any size from this member's state, and streams it in parts. */
final class RangeStreamTask implements BlockingCallRunner.Work {

  private final KvService keys;
  private final ReadableState state;
  private final MemberView member;
  private final CallerAuthenticator authenticator;

  private final RangeRequest request;
  private final FlowControlledSender<RangeStreamResponse> out;

  RangeStreamTask(
      KvService keys,
      ReadableState state,
      MemberView member,
      CallerAuthenticator authenticator,
      RangeRequest request,
      ServerCallStreamObserver<RangeStreamResponse> out) {
    this.keys = keys;
    this.state = state;
    this.member = member;
    this.authenticator = authenticator;

    this.request = request;
    this.out = new FlowControlledSender<>(out);
  }

  @Override
  public void run() throws InterruptedException {
    if (!request.getSerializable()) {
      keys.awaitNewest(request.getKey());
    }
    try {
      state
          .rights()
          .require(Use.READ, authenticator.caller(), request.getKey(), request.getRangeEnd());
      try (var parts = new EtcdRangePartReader(state, request)) {
        while (!parts.ended()) {
          out.awaitReady();
          send(parts.next());
        }
      }
      out.end();
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    }
  }

  private void send(RangeResponse part) {
    if (EtcdRangeOrder.isMisordered(request, part)) {
      throw Status.UNIMPLEMENTED
          .withDescription(EtcdRangeOrder.NO_SORTED_PARTS)
          .asRuntimeException();
    }
    RangeResponse whole =
        part.hasHeader()
            ? part.toBuilder()
                .setHeader(ResponseHeaders.of(member, part.getHeader().getRevision()))
                .build()
            : part;
    out.send(RangeStreamResponse.newBuilder().setRangeResponse(whole).build());
  }
}
