package sys.storage.raft.server.etcd;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.InternalServer;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import jdk.net.ExtendedSocketOptions;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.etcd.gateway.Gateway;
import sys.storage.raft.server.etcd.gateway.Pages;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.ApiMethod;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.ClientConnection;
import sys.storage.raft.server.etcd.rpc.GoAway;
import sys.storage.raft.server.etcd.rpc.Http2Streams;
import sys.storage.raft.server.etcd.rpc.SlowClients;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.http.Drainable;

/**
 * Accepts the connections of the etcd port or the metrics port, and ends them at shutdown. The
 * class extends gRPC's {@link Server}, because the reflection service asks its server for the list
 * of services.
 */
final class EtcdServer extends Server implements Drainable {

  private static final int PAGE_BYTES = 8 << 10;

  /** Netty allocates memory in chunks of {@code PAGE_BYTES << CHUNK_ORDER} bytes. */
  private static final int CHUNK_ORDER = 6;

  /** How many buffers each thread caches for reuse. */
  private static final int SMALL_BUFFERS = 64;

  private static final int LARGE_BUFFERS = 16;

  /** Shared, because a pool keeps its first chunk for ever. */
  private static final ByteBufAllocator BUFFERS =
      new PooledByteBufAllocator(
          true, 1, 1, PAGE_BYTES, CHUNK_ORDER, SMALL_BUFFERS, LARGE_BUFFERS, false);

  /** Calls that were sent before a client saw the GOAWAY frame are accepted for this long. */
  private static final long GO_AWAY_MILLIS = 200;

  /** etcd's period. Load balancers drop an idle connection long before Linux's two hours. */
  private static final int KEEPALIVE_SECONDS = 30;

  private final InetSocketAddress address;
  private final Entrance entrance;
  private final EventLoopGroup loop;
  private final List<ServerServiceDefinition> services;
  private final ClientQuota quota;
  private final Optional<OptionalTlsNegotiator> tls;
  private final CallRegistry calls;
  private final Gateway gateway;
  private final Http2Streams http2;
  private final ChannelGroup connections;
  private final ConnectionDrain drain;
  private final Executor gate;
  private final AtomicLong accepted = new AtomicLong();
  private volatile Optional<Channel> listener = Optional.empty();
  private volatile boolean shutDown;

  /** What the port offers, and where it records its calls. */
  record Api(
      List<ServerServiceDefinition> services,
      CallMetrics metrics,
      ClientLog clientLog,
      Pages pages) {}

  /**
   * @param loop a group of one thread
   * @param gate runs an action as soon as connections may be accepted
   * @param tls empty if the port accepts only plain text
   */
  EtcdServer(
      InetSocketAddress address,
      Entrance entrance,
      EventLoopGroup loop,
      Api api,
      Executor gate,
      MemoryAccount account,
      ClientQuota quota,
      Optional<OptionalTlsNegotiator> tls) {
    this.address = address;
    this.entrance = entrance;
    this.loop = loop;
    this.services = api.services();
    this.quota = quota;
    this.tls = tls;
    this.calls =
        new CallRegistry(
            account,
            List.of(api.metrics(), new GrpcCallLogger()),
            api.metrics()::sent,
            api.clientLog(),
            Context.ROOT.withValue(InternalServer.SERVER_CONTEXT_KEY, this));
    List<ApiMethod> methods = ApiMethod.allOf(services);
    this.gateway = new Gateway(calls, methods, api.pages());
    this.http2 = new Http2Streams(calls, methods, gateway::serveStream);
    this.connections = new DefaultChannelGroup(loop.next());
    this.drain = new ConnectionDrain(connections, calls, gateway);
    this.gate = gate;
  }

  @Override
  public List<ServerServiceDefinition> getImmutableServices() {
    return services;
  }

  @Override
  public Server start() throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEPALIVE_SECONDS)
            .childOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_SECONDS)
            .childHandler(connectionInitializer())
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot bind to %s: %s".formatted(address, bound.cause()), bound.cause());
    }
    listener = Optional.of(bound.channel());
    // Until then, connections wait in the kernel, and gRPC clients use their other endpoints.
    gate.execute(() -> CallRegistry.onLoop(loop, () -> bound.channel().config().setAutoRead(true)));
    return this;
  }

  /**
   * Returns the handler that makes this server serve a connection. Add it before the connection is
   * registered, because Netty discards what it reads while a connection has no handler.
   */
  ChannelInitializer<SocketChannel> connectionInitializer() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(SocketChannel connection) {
        accept(connection);
      }
    };
  }

  private void accept(SocketChannel connection) {
    InetSocketAddress remote = connection.remoteAddress();
    Optional<ClientQuota.Slot> slot =
        remote == null || shutDown ? Optional.empty() : quota.accept(remote.getAddress());
    if (slot.isEmpty()) {
      var _ = connection.close();
      return;
    }
    connection.config().setAllocator(BUFFERS);
    connections.add(connection);
    accepted.incrementAndGet();
    var admitted = new ClientConnection(connection, slot.get(), calls.account(), entrance);
    Attributes client =
        Attributes.newBuilder()
            .set(ClientConnection.KEY, admitted)
            .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, remote)
            .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, connection.localAddress())
            .build();
    connection
        .pipeline()
        .addLast(
            new ProtocolSwitch(
                () -> gateway.serve(connection, client), () -> http2.serve(connection, client)));
    tls.ifPresent(it -> it.take(connection, admitted));
  }

  /** Call this periodically on the event loop. */
  void cutOffStalledClients() {
    calls.slowClients().cutOffStalled();
  }

  /** Counts the connections and calls so far. */
  long arrivals() {
    return accepted.get() + calls.started();
  }

  @Override
  public void sendClientsAway() {
    CallRegistry.onLoop(
        loop,
        () -> {
          listener.ifPresent(EtcdServer::stopListening);
          var _ =
              loop.scheduleWithFixedDelay(
                  drain::sweep, 0, ConnectionDrain.SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        });
  }

  @Override
  public boolean isDrained() {
    return drain.isDrained();
  }

  /** Accepts the connections that wait in the kernel, which would otherwise reset them. */
  private static void stopListening(Channel listener) {
    if (listener.isOpen() && listener.config().isAutoRead()) {
      ((AbstractNioChannel) listener).unsafe().read();
    }
    var _ = listener.close();
  }

  /** Must be called on the event loop. */
  List<ApiCall> callsInProgress() {
    return calls.inProgress();
  }

  /** Fails all unanswered calls. Their requests may or may not have been executed. */
  void failCalls() {
    CallRegistry.onLoop(loop, () -> calls.failAll(EtcdErrors.stopped().getStatus()));
  }

  /** Stops listening, and closes each connection once its calls are answered. */
  @Override
  public Server shutdown() {
    shutDown = true;
    listener.ifPresent(channel -> channel.close().awaitUninterruptibly());
    gateway.close();
    CallRegistry.onLoop(loop, () -> connections.forEach(EtcdServer::goAway));
    return this;
  }

  private static void goAway(Channel connection) {
    Optional<GoAway> http2 = GoAway.of(connection);
    if (http2.isPresent()) {
      http2.get().begin();
      Runnable close =
          () -> {
            var _ = connection.close();
          };
      var _ = connection.eventLoop().schedule(close, GO_AWAY_MILLIS, TimeUnit.MILLISECONDS);
    } else if (connection.pipeline().get(ProtocolSwitch.class) != null) {
      SlowClients.disconnect(connection);
    }
  }

  @Override
  public Server shutdownNow() {
    shutDown = true;
    listener.ifPresent(channel -> channel.close().awaitUninterruptibly());
    connections.forEach(SlowClients::disconnect);
    return this;
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && connections.isEmpty();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return connections.newCloseFuture().await(timeout, unit);
  }

  @Override
  public void awaitTermination() throws InterruptedException {
    var _ = connections.newCloseFuture().await();
  }
}
