package sys.storage.harness.lab.robustness;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KVGrpc;

/**
 * Lengthens the log with deletions of a key that never exists. They change no key and no revision.
 */
final class LogPadding {

  static final DeleteRangeRequest REQUEST =
      DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("padding")).build();

  private static final int CONCURRENT_REQUESTS = 100;
  private static final int ROUNDS = 20;
  private static final long LIMIT_SECONDS = 10;

  private LogPadding() {}

  /**
   * Sends some requests to an etcd port. Any of them may fail, so the caller must check the log.
   */
  static void send(URI member) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(member.getHost(), member.getPort()).usePlaintext().build();
    try {
      var keys = KVGrpc.newFutureStub(channel).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
      for (int round = 0; round < ROUNDS; round++) {
        Futures.getUnchecked(
            Futures.successfulAsList(
                Stream.generate(() -> keys.deleteRange(REQUEST))
                    .limit(CONCURRENT_REQUESTS)
                    .toList()));
      }
    } finally {
      channel.shutdownNow();
    }
  }
}
