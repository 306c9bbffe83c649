package sys.storage.raft.server.etcd;

import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.etcd.gateway.Pages;
import sys.storage.raft.server.http.ClientQuota;

/**
 * Serves the keys, leases and watches of a store that leads itself, to clients in this process. It
 * keeps no port open, so it needs neither TLS nor users.
 */
public final class PrivateEtcdServer implements AutoCloseable {

  private static final EtcdPort.Options OPTIONS = new EtcdPort.Options(0, 128, Duration.ofHours(1));
  private static final int CONNECTIONS = 100;
  private static final int CONNECT_MILLIS = 1_000;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final DataServices data;
  private final EtcdServer server;

  public PrivateEtcdServer(ReadableState state, Store store) {
    var tokens = new Tokens(() -> state.secret().keyPrefix(), System::currentTimeMillis);
    var authenticator = new CallerAuthenticator(state, tokens, Optional.empty());
    data = new DataServices(state, store, authenticator, OPTIONS, loop);
    List<ServerServiceDefinition> services = data.guardedWith();
    server =
        new EtcdServer(
            new InetSocketAddress(0),
            Entrance.LOOPBACK,
            loop,
            new EtcdServer.Api(
                services,
                new CallMetrics(new SimpleMeterRegistry(), services),
                ClientLog.silent(),
                Pages.NONE),
            Runnable::run,
            store.account(),
            ClientQuota.divided(Limit.ETCD_CONNECTIONS, CONNECTIONS, 0),
            Optional.empty());
  }

  /** Returns the client's end of a new connection. */
  public Socket connect() throws IOException {
    var client = new Socket();
    try (var listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      client.connect(listener.getLocalAddress(), CONNECT_MILLIS);
      SocketChannel accepted = listener.accept();
      if (!accepted.getRemoteAddress().equals(client.getLocalSocketAddress())) {
        accepted.close();
        throw new IOException("another process has connected first");
      }
      // Netty's HTTP/2 takes a connection without such a parent for a client's.
      var connection = new NioSocketChannel(new NioServerSocketChannel(listener), accepted);
      connection.pipeline().addLast(server.connectionInitializer());
      var _ = loop.register(connection).awaitUninterruptibly();
      return client;
    } catch (IOException e) {
      client.close();
      throw e;
    }
  }

  @Override
  public void close() {
    data.watches.close();
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
