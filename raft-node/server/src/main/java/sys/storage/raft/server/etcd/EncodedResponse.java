package sys.storage.raft.server.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/**
 * A response that may be large, and therefore stays encoded on its way to the client. Every
 * response of the etcd API starts with its header, which is the only part that a member changes.
 *
 * @param body the fields after the header. The {@link CallMemory} of the call owns them
 */
record EncodedResponse(ResponseHeader header, Payload body) {

  /**
   * Takes the state machine's reply off the heap, unless the account has room for it there.
   *
   * @param member the header fields that the responding member adds
   */
  static EncodedResponse ofReply(byte[] reply, ResponseHeader member, CallMemory memory)
      throws EtcdFailure {
    int from = EtcdCommand.responseAt(reply);
    try {
      var in = CodedInputStream.newInstance(reply, from, reply.length - from);
      var _ = in.readTag();
      long revision = ResponseHeader.parseFrom(in.readByteArray()).getRevision();
      Payload body = memory.account().hold(reply, from + in.getTotalBytesRead());
      return new EncodedResponse(
          member.toBuilder().setRevision(revision).build(), memory.own(body));
    } catch (IOException e) {
      throw new IllegalStateException("a response does not start with its header", e);
    }
  }

  private Payload encoded() {
    // PutResponse stands for any response, because the header has the same field number in all.
    return body.withPrefix(PutResponse.newBuilder().setHeader(header).build().toByteArray());
  }

  /** Parses a response that is known to be small, and frees its bytes. */
  <A extends Message> A parse(Parser<A> parser) {
    try (body;
        Payload whole = encoded()) {
      return parser.parseFrom(whole.input());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Answers the current call once its response is known. */
  static void respond(CompletableFuture<EncodedResponse> answer, StreamObserver<?> out) {
    ApiCall call = ApiCall.current();
    var _ =
        answer
            .thenAccept(response -> {
              try (Payload whole = response.encoded()) {
                call.send(whole);
              }
            })
            .whenComplete((_, failure) -> {
              if (failure == null) {
                out.onCompleted();
              } else {
                out.onError(EtcdErrors.of(failure));
              }
            });
  }
}
