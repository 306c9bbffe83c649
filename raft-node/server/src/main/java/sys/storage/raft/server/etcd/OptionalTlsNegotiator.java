package sys.storage.raft.server.etcd;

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
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import sys.storage.raft.server.etcd.rpc.ClientConnection;
import sys.storage.raft.server.etcd.rpc.SlowClients;
import sys.storage.raft.tls.CallerKind;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tls.VerifyingEngine;

/**
 * Handles TLS for each connection, as the first handler of its Netty pipeline. Plain text is also
 * accepted while the node's TLS mode allows it. The client's first byte shows whether the client
 * uses TLS. {@link ProtocolSwitch} then detects the application protocol.
 */
final class OptionalTlsNegotiator {

  private static final int HANDSHAKE = 0x16;
  private static final long FIRST_BYTE_SECONDS = 10;
  private static final String[] PROTOCOLS = {"h2", "http/1.1"};

  private final NodeTls node;

  /** The plain-text connections, which must be closed once the node requires TLS. */
  private final Set<Channel> plain = ConcurrentHashMap.newKeySet();

  /**
   * The TLS connections whose clients were not asked for a certificate. They must be closed once
   * the node starts to ask for client certificates.
   */
  private final Set<Channel> unasked = ConcurrentHashMap.newKeySet();

  private final Map<Channel, VerifyingEngine> engines = new ConcurrentHashMap<>();

  /** The TLS session of each connection, for looking up client certificates. */
  private final Map<AddressPair, SSLSession> sessions = new ConcurrentHashMap<>();

  /**
   * Identifies a connection by its two addresses. A gRPC call has the same addresses as attributes,
   * so the call's connection can be looked up.
   */
  private record AddressPair(SocketAddress client, SocketAddress server) {}

  OptionalTlsNegotiator(NodeTls node) {
    this.node = node;
  }

  /** Sets up a connection from which nothing has been read yet. */
  void take(Channel connection, ClientConnection client) {
    connection.pipeline().addFirst(new TlsDetector(client));
  }

  /** Returns the TLS session of a call's connection, or empty for plain text. */
  Optional<SSLSession> sessionOf(Attributes call) {
    return Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
        .flatMap(client ->
            Optional.ofNullable(call.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR))
                .map(server -> new AddressPair(client, server)))
        .map(sessions::get);
  }

  /**
   * Closes the connections that the node's current TLS settings no longer allow. Call this
   * periodically, because the settings come from files that can change, and certificates expire.
   */
  void endForbidden() {
    engines.forEach((connection, engine) -> {
      if (engine.hasLapsed()) {
        SlowClients.disconnect(connection);
      }
    });
    if (node.isRequired()) {
      plain.forEach(SlowClients::disconnect);
    }
    if (node.asksClients()) {
      unasked.forEach(SlowClients::disconnect);
    }
  }

  private static void keep(Set<Channel> connections, Channel connection) {
    connections.add(connection);
    var _ = connection.closeFuture().addListener(_ -> connections.remove(connection));
  }

  private void admitPlainText(Channel connection, ClientConnection client) {
    if (client.isTrusted()) {
      return;
    }
    if (node.isRequired()) {
      client.refuseForLackOfTls();
    } else {
      keep(plain, connection);
    }
  }

  private SslHandler secure(Channel connection) {
    if (!node.asksClients()) {
      keep(unasked, connection);
    }
    VerifyingEngine engine = node.callOf(CallerKind.ETCD_CLIENTS);
    engines.put(connection, engine);
    var _ = connection.closeFuture().addListener(_ -> engines.remove(connection));
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(PROTOCOLS);
    engine.setSSLParameters(parameters);
    var handler = new SslHandler(engine);
    var ends = new AddressPair(connection.remoteAddress(), connection.localAddress());
    var _ =
        handler
            .handshakeFuture()
            .addListener(done -> {
              if (done.isSuccess()) {
                sessions.put(ends, engine.getSession());
                var unused2 = connection.closeFuture().addListener(_ -> sessions.remove(ends));
              }
            });
    return handler;
  }

  private final class TlsDetector extends ChannelInboundHandlerAdapter {

    private final ClientConnection client;

    private TlsDetector(ClientConnection client) {
      this.client = client;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      var _ =
          context
              .executor()
              .schedule(
                  () -> {
                    if (!context.isRemoved()) {
                      SlowClients.disconnect(context.channel());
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
      } else {
        admitPlainText(connection, client);
        context.pipeline().remove(this);
      }
      // This handler has left the pipeline. The bytes go to the TLS handler that replaced it or,
      // for plain text, to the next handler.
      context.fireChannelRead(bytes);
    }
  }
}
