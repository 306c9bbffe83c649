package sys.storage.raft.etcdlink;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.PreferHeapByteBufAllocator;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.tls.StandbyClientTls;

/** Opens connections to etcd, and holds what they share. Thread-safe. */
final class EtcdConnector {
  private static final int CONNECT_MILLIS = 2_000;

  /** The most unread bytes of one call. A fixed window also needs no pings to measure the link. */
  private static final int WINDOW_BYTES = 2 << 20;

  private final Optional<Login> login;
  private final SSLContext tls;
  private final Duration silence;
  private final Set<ManagedChannel> open = ConcurrentHashMap.newKeySet();

  /** The login token. It is absent before the first login, and an empty text if etcd needs none. */
  private volatile Optional<String> token = Optional.empty();

  EtcdConnector(PrimaryAccess access, Duration silence) throws IOException {
    this.login = access.login();
    this.tls = StandbyClientTls.context(access);
    this.silence = silence;
  }

  /**
   * Returns at once, because the first call connects. The connection sends no keepalive pings: etcd
   * disconnects a client that pings more often than its settings allow, and we do not know them.
   *
   * @throws IllegalArgumentException if the URL is not one of HTTP or HTTPS
   */
  EtcdConnection connect(String url) {
    return new EtcdConnection(url, channel(url), this);
  }

  ManagedChannel channel(String url) {
    URI uri = URI.create(url);
    boolean secure = "https".equals(uri.getScheme());
    if (uri.getHost() == null || !(secure || "http".equals(uri.getScheme()))) {
      throw new IllegalArgumentException(url + " is not a URL that the members can call");
    }
    int defaultPort = secure ? 443 : 80;
    var builder =
        NettyChannelBuilder.forAddress(
                uri.getHost(), uri.getPort() < 0 ? defaultPort : uri.getPort())
            .directExecutor()
            .disableRetry()
            .flowControlWindow(WINDOW_BYTES)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            // Direct memory is for keys and values.
            .withOption(
                ChannelOption.ALLOCATOR,
                new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT));
    ManagedChannel channel =
        (secure ? builder.sslContext(GrpcTls.of(tls)) : builder.usePlaintext()).build();
    open.removeIf(ManagedChannel::isShutdown);
    open.add(channel);
    return channel;
  }

  SSLContext tls() {
    return tls;
  }

  /** How long a member may take to begin a small answer. */
  Duration silence() {
    return silence;
  }

  /** Returns the token, if etcd needs one. Logs in through the connection if necessary. */
  Optional<String> token(EtcdConnection connection) throws CallFailure, InterruptedException {
    Optional<String> known = token;
    if (known.isEmpty() && login.isPresent()) {
      known = Optional.of(connection.logIn(login.get().user(), login.get().password()).orElse(""));
      token = known;
    }
    return known.filter(it -> !it.isEmpty());
  }

  /** Returns whether another token can be had. */
  boolean forgetToken() {
    token = Optional.empty();
    return login.isPresent();
  }

  /** Fails all calls in progress. */
  void disconnect() {
    open.forEach(ManagedChannel::shutdownNow);
  }
}
