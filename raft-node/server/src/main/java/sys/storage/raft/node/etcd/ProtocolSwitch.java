package sys.storage.raft.node.etcd;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.node.gateway.Gateway;

/**
 * Hands a new connection to gRPC or to the HTTP gateway, once the client's first bytes show its
 * protocol. Until then, this handler sits before gRPC in the Netty pipeline. Both gRPC and the
 * gateway speak HTTP/2, so the protocol of an HTTP/2 client is known only from its first request.
 */
final class ProtocolSwitch extends ByteToMessageDecoder {

  /**
   * An empty HTTP/2 SETTINGS frame. It is sent before the protocol is known, because many clients
   * wait for the server's settings before they send their first request.
   */
  private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

  /**
   * How long to wait for an HTTP/2 client's first request before assuming gRPC. A gRPC client may
   * connect long before its first call, and expects the server to acknowledge its settings in the
   * meantime.
   */
  private static final long PATIENCE_SECONDS = 1;

  private final GrpcOutputBufferingHandler grpc;
  private final Gateway gateway;
  private boolean greeted;

  ProtocolSwitch(GrpcOutputBufferingHandler grpc, Gateway gateway) {
    this.grpc = grpc;
    this.gateway = gateway;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    switch (ProtocolDetector.look(in)) {
      case UNDECIDED -> {}
      case HTTP_2 -> greet(context);
      case GRPC -> switchToGrpc(context);
      case PAGES_BY_HTTP_1 -> {
        grpc.discard();
        gateway.serve(context.pipeline(), context.name(), client(context.channel()));
        context.pipeline().remove(this);
      }
      case PAGES_BY_HTTP_2 -> {
        grpc.discard();
        gateway.serveHttp2(context.pipeline(), context.name(), client(context.channel()));
        context.pipeline().remove(this);
      }
    }
  }

  private void greet(ChannelHandlerContext context) {
    if (greeted) {
      return;
    }
    greeted = true;
    var unused = context.writeAndFlush(Unpooled.wrappedBuffer(SETTINGS));
    Runnable decide =
        () -> {
          if (!context.isRemoved()) {
            switchToGrpc(context);
          }
        };
    var unused2 = context.executor().schedule(decide, PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  /** Hands the connection to gRPC. Removing this handler passes on the bytes received so far. */
  private void switchToGrpc(ChannelHandlerContext context) {
    grpc.release(context.pipeline().context(grpc));
    context.pipeline().remove(this);
  }

  /** Returns the client attributes that a gRPC call on this connection would have. */
  private static Supplier<Attributes> client(Channel connection) {
    Attributes known =
        Attributes.newBuilder()
            .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.remoteAddress())
            .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, connection.localAddress())
            .build();
    return () -> known;
  }
}
