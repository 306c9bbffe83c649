package sys.storage.raft.server.etcd;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Turns the store's result into the response of a call. */
@FunctionalInterface
interface ReplyDecoder<A> {
  /**
   * @param member the header fields that the responding member adds
   */
  A decode(byte[] reply, ResponseHeader member) throws EtcdFailure;

  /** For a response that is small. */
  static <A extends MessageLite> ReplyDecoder<A> parsing(Parser<A> parser) {
    return (reply, header) -> EtcdCommand.response(reply, parser, header);
  }

  /** For a response of the current call that may be large. */
  static ReplyDecoder<EncodedResponse> keepingEncoded() {
    CallMemory memory = CallMemory.current();
    return (reply, header) -> EncodedResponse.ofReply(reply, header, memory);
  }

  /** Returns the response in a pending result. */
  default CompletableFuture<A> responseOf(
      MemberView member, CompletableFuture<CommandResult> result) {
    return result.thenCompose(it -> responseOf(ResponseHeaders.withoutRevision(member), it));
  }

  /** Returns a future that is done, with the response or with the result's error. Never throws. */
  default CompletableFuture<A> responseOf(ResponseHeader member, CommandResult result) {
    try {
      return switch (result) {
        case CommandResult.Executed(long _, byte[] reply) ->
            CompletableFuture.completedFuture(decode(reply, member));
        case CommandResult.Unknown _ -> CompletableFuture.failedFuture(EtcdErrors.timedOut());
        case RetryableRefusal notNow -> CompletableFuture.failedFuture(EtcdErrors.of(notNow));
      };
    } catch (MemoryExhaustedException noRoom) {
      // A refusal would make the client repeat the command, which has been executed.
      return CompletableFuture.failedFuture(EtcdErrors.timedOut());
    } catch (EtcdFailure | RuntimeException failure) {
      return CompletableFuture.failedFuture(EtcdErrors.of(failure));
    }
  }
}
