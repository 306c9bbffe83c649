package sys.storage.raft.node.etcd;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import sys.storage.raft.node.tls.Callers;
import sys.storage.raft.node.tls.NodeTls;

/**
 * Handles TLS at the bottom of each pipeline. Plain text is also accepted while the node's TLS mode
 * allows it; the client's first byte shows which one is used. {@link ProtocolSwitch} then detects
 * the application protocol.
 */
final class TlsChannels {

  private static final int HANDSHAKE = 0x16;
  private static final long FIRST_BYTE_SECONDS = 10;
  private static final String[] PROTOCOLS = {"h2", "http/1.1"};

  private final NodeTls node;

  /** The plain-text connections. */
  private final Set<Channel> plain = ConcurrentHashMap.newKeySet();

  /** The TLS connections whose clients were not asked for a certificate. */
  private final Set<Channel> unasked = ConcurrentHashMap.newKeySet();

  /**
   * The TLS sessions, for looking up client certificates. gRPC itself is unaware of the TLS layer.
   */
  private final Map<AddressPair, SSLSession> sessions = new ConcurrentHashMap<>();

  /** The two addresses of a connection, as a call reports them. */
  private record AddressPair(SocketAddress client, SocketAddress server) {}

  TlsChannels(NodeTls node) {
    this.node = node;
  }

  /** Sets up a connection from which nothing has been read yet. */
  void take(Channel connection) {
    connection.pipeline().addFirst(new TlsDetector());
  }

  /** Returns the TLS session of a call's connection, or empty for plain text. */
  Optional<SSLSession> sessionOf(Attributes call) {
    return Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
        .flatMap(
            client ->
                Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR))
                    .map(server -> new AddressPair(client, server)))
        .map(sessions::get);
  }

  /** Closes the connections that the node's TLS files no longer allow. Call this periodically. */
  void endForbidden() {
    if (node.isRequired()) {
      plain.forEach(TlsChannels::end);
    }
    if (node.asksClients()) {
      unasked.forEach(TlsChannels::end);
    }
  }

  /** Closes a connection below gRPC, because gRPC would wait for all its streams to end. */
  private static void end(Channel connection) {
    Optional.ofNullable(connection.pipeline().firstContext())
        .ifPresent(
            lowest -> {
              var unused = lowest.close();
            });
  }

  private static void keep(Set<Channel> connections, Channel connection) {
    connections.add(connection);
    var unused = connection.closeFuture().addListener(_ -> connections.remove(connection));
  }

  private SslHandler secure(Channel connection) {
    if (!node.asksClients()) {
      keep(unasked, connection);
    }
    SSLEngine engine = node.callOf(Callers.ETCD_CLIENTS);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(PROTOCOLS);
    engine.setSSLParameters(parameters);
    var handler = new SslHandler(engine);
    var ends = new AddressPair(connection.remoteAddress(), connection.localAddress());
    var unused =
        handler
            .handshakeFuture()
            .addListener(
                done -> {
                  if (done.isSuccess()) {
                    sessions.put(ends, engine.getSession());
                    var unused2 = connection.closeFuture().addListener(_ -> sessions.remove(ends));
                  }
                });
    return handler;
  }

  private final class TlsDetector extends ChannelInboundHandlerAdapter {

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      var unused =
          context
              .executor()
              .schedule(
                  () -> {
                    if (!context.isRemoved()) {
                      end(context.channel());
                    }
                  },
                  FIRST_BYTE_SECONDS,
                  TimeUnit.SECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!(message instanceof ByteBuf bytes) || !bytes.isReadable()) {
        ReferenceCountUtil.release(message);
        return;
      }
      Channel connection = context.channel();
      if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
        context.pipeline().replace(this, "tls", secure(connection));
      } else if (node.isRequired()) {
        bytes.release();
        end(context.channel());
        return;
      } else {
        keep(plain, connection);
        context.pipeline().remove(this);
      }
      // The bytes go to the handler that now has this handler's position.
      context.fireChannelRead(bytes);
    }
  }
}
