package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.DeleteRangeResponse;
import sys.storage.raft.node.memory.Payload;
import sys.storage.raft.node.rpc.ErrorTexts;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;
import sys.storage.raft.node.state.etcd.EtcdRangeReader;
import sys.storage.raft.node.state.read.ReadableState;

/**
 * Deletes a key range, and splits it into parts if it is too large for one command. The parts are
 * deleted in key order, and each part gets its own revision. Other commands can run between the
 * parts. Splitting means that the history of changes never has to store the deletions of the whole
 * range at once.
 */
final class RangeDeleter {

  /**
   * The size of one part. It is well below the limit for one command, because clients may write
   * into a part after it is measured and before it is deleted.
   */
  private static final int PART_BYTES = 4 << 20;

  private final ReadableState state;
  private final Function<DeleteRangeRequest, CompletableFuture<EncodedResponse>> command;

  /**
   * @param command deletes a range with one command
   */
  RangeDeleter(
      ReadableState state,
      Function<DeleteRangeRequest, CompletableFuture<EncodedResponse>> command) {
    this.state = state;
    this.command = command;
  }

  /** Deletes the range with one command if possible, otherwise in parts. */
  CompletableFuture<EncodedResponse> delete(DeleteRangeRequest request) {
    Executor threads = BlockingCallRunner.threads();
    // Only the member that the client called splits the range, because it can send each part to the
    // current leader. A leader that received a forwarded request must not forward it again, so it
    // could not continue if it lost its leadership between two parts.
    boolean forwarded = CallHeadersInterceptor.isForwarded();
    return command
        .apply(request)
        .exceptionallyCompose(failure -> {
          if (request.getPrevKv() || !EtcdErrors.isFor(failure, Reason.TOO_MUCH_AT_ONCE)) {
            return CompletableFuture.failedFuture(failure);
          }
          return forwarded
              ? CompletableFuture.failedFuture(
                  ErrorTexts.forEarlierRelease(EtcdErrors.of(failure).getStatus()))
              : CompletableFuture.supplyAsync(() -> inParts(request), threads);
        });
  }

  private EncodedResponse inParts(DeleteRangeRequest request) {
    long deleted = 0;
    DeleteRangeRequest rest = request;
    while (!Context.current().isCancelled()) {
      Optional<ByteString> behind = keyBehindPart(rest);
      DeleteRangeRequest part =
          behind.isPresent() ? rest.toBuilder().setRangeEnd(behind.get()).build() : rest;
      DeleteRangeResponse response = command.apply(part).join().parse(DeleteRangeResponse.parser());
      deleted += response.getDeleted();
      if (behind.isEmpty()) {
        byte[] body = DeleteRangeResponse.newBuilder().setDeleted(deleted).build().toByteArray();
        return new EncodedResponse(response.getHeader(), Payload.ofTiny(body));
      }
      rest = rest.toBuilder().setKey(behind.get()).build();
    }
    throw EtcdErrors.timedOut();
  }

  private Optional<ByteString> keyBehindPart(DeleteRangeRequest rest) {
    try {
      return EtcdRangeReader.keyBehind(state, rest.getKey(), rest.getRangeEnd(), PART_BYTES);
    } catch (EtcdFailure refused) {
      throw new CompletionException(refused);
    }
  }
}
