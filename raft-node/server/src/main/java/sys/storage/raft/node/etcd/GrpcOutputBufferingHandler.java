package sys.storage.raft.node.etcd;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Buffers gRPC's output until the client is known to speak gRPC. This handler sits directly before
 * gRPC's handlers in the Netty pipeline, on the socket side. If the client speaks another protocol,
 * this handler discards gRPC's input and output on the connection.
 */
final class GrpcOutputBufferingHandler extends ChannelDuplexHandler {

  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private boolean silent;

  private record Waiting(Object message, ChannelPromise written) {}

  /** Flushes the buffered output and removes this handler. */
  void release(ChannelHandlerContext context) {
    for (Waiting it : waiting) {
      var unused = context.write(it.message(), it.written());
    }
    waiting.clear();
    context.flush();
    context.pipeline().remove(this);
  }

  /**
   * Cuts gRPC off from the connection, so that the HTTP gateway can serve it. From now on, gRPC's
   * writes are discarded but reported as successful.
   */
  void discard() {
    silent = true;
    for (Waiting it : waiting) {
      ReferenceCountUtil.release(it.message());
      it.written().trySuccess();
    }
    waiting.clear();
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
    if (silent) {
      ReferenceCountUtil.release(message);
      written.trySuccess();
    } else {
      waiting.add(new Waiting(message, written));
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    // Nothing is sent until the protocol is known.
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise closed) {
    if (silent) {
      closed.trySuccess();
    } else {
      var unused = context.close(closed);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (silent) {
      ReferenceCountUtil.release(message);
    } else {
      context.fireChannelRead(message);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
    if (silent) {
      var unused = context.close();
    } else {
      context.fireExceptionCaught(fault);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    for (Waiting it : waiting) {
      ReferenceCountUtil.release(it.message());
      it.written().tryFailure(new ClosedChannelException());
    }
    waiting.clear();
    context.fireChannelInactive();
  }
}
