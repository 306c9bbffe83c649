package sys.storage.raft.server.etcd.rpc;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.MemoryAccount;

/**
 * Cuts off clients that stop in the middle of a large request or response, because their data
 * occupies room that other clients need. Runs on the port's event loop.
 */
public final class SlowClients {

  private final MemoryAccount account;
  private final Map<Object, Transfer> transfers = new HashMap<>();

  private record Transfer(Channel channel, long sinceNanos) {}

  SlowClients(MemoryAccount account) {
    this.account = account;
  }

  /** Starts the clock for a transfer, unless it is already running. */
  void waitsFor(Object transfer, Channel channel) {
    transfers.computeIfAbsent(transfer, _ -> new Transfer(channel, System.nanoTime()));
  }

  /** Stops the clock, because a transfer has made progress or has ended. */
  void moved(Object transfer) {
    if (!transfers.isEmpty()) {
      transfers.remove(transfer);
    }
  }

  /** Call this periodically. */
  public void cutOffStalled() {
    boolean urgent = account.isShortOfFiles();
    Duration limit = urgent ? MemoryAccount.STALL_LIMIT_WHEN_SHORT : MemoryAccount.STALL_LIMIT;
    long now = System.nanoTime();
    for (Transfer transfer : List.copyOf(transfers.values())) {
      if (now - transfer.sinceNanos() > limit.toNanos()) {
        cutOff(transfer.channel(), urgent);
      }
    }
  }

  /**
   * @param urgent whether to end the whole connection. Its other calls would otherwise take the
   *     room that becomes free
   */
  private static void cutOff(Channel channel, boolean urgent) {
    if (!(channel instanceof Http2StreamChannel stream)) {
      disconnect(channel);
    } else if (urgent || !stream.parent().isWritable()) {
      disconnect(stream.parent());
    } else {
      // etcd's clients resume a watch after this error, and do not repeat a write.
      var _ = stream.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.INTERNAL_ERROR));
    }
  }

  /** Closes a socket directly, because HTTP/2 and TLS would first wait for the client. */
  public static void disconnect(Channel connection) {
    Optional.ofNullable(connection.pipeline().firstContext())
        .ifPresent(lowest -> {
          var _ = lowest.close();
        });
  }
}
