package sys.storage.raft.server.peers.transport;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.websocket.WsConfig;
import io.javalin.websocket.WsContext;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.websocket.core.server.WebSocketServerComponents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.client.tls.CertificateNames;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.server.http.ClientCertificates;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.jetty.OptionalMaskConnection;

/** Receives what other members send to the peer port. */
final class PeerListener {

  /** Longest frame that is accepted. An entry is at most a batch of writes, far below this. */
  static final int MAX_FRAME_BYTES = 16 << 20;

  /** With Jetty's default of 4 KiB, a large value would take hundreds of reads. */
  static final int READ_BYTES = 64 << 10;

  private static final Logger log = LoggerFactory.getLogger(PeerListener.class);

  /** The idle timeout. It exceeds any pause between the heartbeats and pings of a live peer. */
  private static final Duration IDLE = Duration.ofSeconds(60);

  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Attribute of a connection: the {@link DuplicateMemberDetector.Caller} at its other end. */
  private static final String CALLER = "caller";

  /** Attribute of a connection: its {@link ForwardedRequestHandler.Connection}. */
  private static final String FORWARDING = "visitor";

  /** Attribute of a connection: whether its caller has proved the admin secret. */
  private static final String PROVEN = "proven";

  private final MemberId self;
  private final CopiedMemberGuard locationCheck;
  private final PeerAuthenticator authenticator;
  private final DuplicateMemberDetector duplicates = new DuplicateMemberDetector();
  private final AtomicLong nextWarningNanos = new AtomicLong(System.nanoTime());
  private final PeerAddresses addresses;
  private final InboundPeerAddressCache seen;
  private final Supplier<Optional<UUID>> clusterId;
  private final TransportCounters counters;
  private final Consumer<Message> inbound;
  private final ForwardedRequestHandler forwarded;

  PeerListener(
      MemberId self,
      CopiedMemberGuard locationCheck,
      PeerAuthenticator authenticator,
      PeerAddresses addresses,
      InboundPeerAddressCache seen,
      Supplier<Optional<UUID>> clusterId,
      TransportCounters counters,
      Consumer<Message> inbound,
      ForwardedRequestHandler forwarded) {
    this.self = self;
    this.locationCheck = locationCheck;
    this.authenticator = authenticator;
    this.addresses = addresses;
    this.seen = seen;
    this.clusterId = clusterId;
    this.counters = counters;
    this.inbound = inbound;
    this.forwarded = forwarded;
  }

  void routes(JavalinConfig config) {
    config.jetty.modifyServletContextHandler(context ->
        context.setAttribute(
            WebSocketServerComponents.WEBSOCKET_BUFFER_POOL_ATTRIBUTE, FrameBuffers.pool()));
    config.jetty.modifyWebSocketServletFactory(factory -> {
      factory.setMaxBinaryMessageSize(MAX_FRAME_BYTES);
      factory.setMaxFrameSize(MAX_FRAME_BYTES);
      factory.setIdleTimeout(IDLE);
      factory.setInputBufferSize(READ_BYTES);
    });
    config.routes.wsBeforeUpgrade(HttpRoute.PEER.path(), this::check);
    config.routes.wsBeforeUpgrade(HttpRoute.ASK.path(), this::check);
    config.routes.ws(HttpRoute.ASK.path(), this::answerAsks);
    config.routes.ws(
        HttpRoute.PEER.path(),
        ws -> {
          ws.onConnect(connection -> duplicates.connected(caller(connection)));
          ws.onClose(connection -> duplicates.disconnected(caller(connection)));
          ws.onBinaryMessage(message -> {
            if (closeIfUnproven(message)) {
              return;
            }
            DuplicateMemberDetector.Caller caller = caller(message);
            caller.heard();
            if (!receive(message.data(), caller.promisedNanos())) {
              message.closeSession(1007, "malformed frame");
            }
          });
          // No recovery is needed here, because the sender also sees the error and reconnects.
          ws.onError(error -> {
            log.debug("a peer's connection broke: {}", error.error());
            UncaughtErrors.report(error.error());
          });
        });
  }

  private void answerAsks(WsConfig ws) {
    ws.onConnect(asking -> asking.attribute(FORWARDING, forwarded.accept(asking.session)));
    ws.onClose(asking ->
        Optional.ofNullable(asking.<ForwardedRequestHandler.Connection>attribute(FORWARDING))
            .ifPresent(ForwardedRequestHandler.Connection::close));
    ws.onBinaryMessage(message -> {
      if (closeIfUnproven(message)) {
        return;
      }
      try {
        Objects.requireNonNull(message.<ForwardedRequestHandler.Connection>attribute(FORWARDING))
            .receive(message.data());
      } catch (MalformedFrameException e) {
        counters.malformed();
        log.warn("malformed request from a member: {}", e.getMessage());
        message.closeSession(1007, "malformed frame");
      }
    });
    ws.onError(error -> {
      log.debug("a connection from a member broke: {}", error.error());
      UncaughtErrors.report(error.error());
    });
  }

  private static DuplicateMemberDetector.Caller caller(WsContext connection) {
    return Objects.requireNonNull(connection.<DuplicateMemberDetector.Caller>attribute(CALLER));
  }

  /** Ends a connection that was opened before the proof became required. */
  private boolean closeIfUnproven(WsContext connection) {
    boolean refused =
        !authenticator.admits(Objects.requireNonNull(connection.<Boolean>attribute(PROVEN)));
    if (refused) {
      connection.session.disconnect();
    }
    return refused;
  }

  private void authenticate(Context ctx) {
    var handshake =
        new PeerAuthenticator.Handshake(
            header(ctx, HandshakeHeaders.CLUSTER),
            header(ctx, HandshakeHeaders.FROM),
            header(ctx, HandshakeHeaders.TO),
            header(ctx, HandshakeHeaders.NONCE));
    boolean proven =
        authenticator.isCallerProven(
            ctx.req().getRemoteAddr(), handshake, header(ctx, HandshakeHeaders.PROOF));
    if (!authenticator.admits(proven)) {
      warn(handshake.from(), ctx.req().getRemoteAddr(), PeerAuthenticator.REFUSAL);
      throw refuse(ctx, PeerAuthenticator.REFUSAL);
    }
    ctx.attribute(PROVEN, proven);
    if (proven) {
      ctx.header(
          HandshakeHeaders.PROOF, authenticator.prove(PeerAuthenticator.Side.LISTENER, handshake));
    }
    if (!authenticator.admits(false)) {
      ctx.header(HandshakeHeaders.PROOF_REQUIRED, "true");
    }
  }

  private void check(Context ctx) {
    ctx.header(HandshakeHeaders.PLACE, locationCheck.name());
    ctx.header(HandshakeHeaders.HIGHEST_LEVEL, Integer.toString(FeatureLevel.HIGHEST));
    String version = header(ctx, HandshakeHeaders.PROTOCOL);
    String to = header(ctx, HandshakeHeaders.TO);
    String cluster = header(ctx, HandshakeHeaders.CLUSTER);
    String own = Byte.toString(FrameWriter.VERSION);
    if (!version.equals(own)) {
      throw refuse(
          ctx, "it speaks protocol '%s', but this member speaks %s".formatted(version, own));
    }
    if (!to.equals(self.toString())) {
      throw refuse(ctx, "it is addressed to member '%s', but this is %s".formatted(to, self));
    }
    Optional<UUID> mine = clusterId.get();
    if (mine.isPresent() && !cluster.equals(mine.get().toString())) {
      throw refuse(
          ctx, "it belongs to cluster '%s', but this is cluster %s".formatted(cluster, mine.get()));
    }
    ClientCertificates.of(ctx.req())
        .flatMap(certificate -> strangerIn(certificate, header(ctx, HandshakeHeaders.FROM)))
        .ifPresent(why -> {
          log.warn(
              "a connection from {} is refused: {}. Give each member a certificate for its own"
                  + " host name",
              ctx.req().getRemoteAddr(),
              why);
          throw refuse(ctx, why);
        });
    authenticate(ctx);
    String from = header(ctx, HandshakeHeaders.FROM);
    String process = header(ctx, HandshakeHeaders.PROCESS);
    String address = ctx.req().getRemoteAddr();
    locationCheck
        .objection(Optional.ofNullable(ctx.header(HandshakeHeaders.PLACE)))
        .or(() -> duplicates.objection(from, process))
        .ifPresent(why -> {
          warn(from, address, why);
          throw refuse(ctx, why);
        });
    ctx.attribute(
        CALLER, new DuplicateMemberDetector.Caller(from, process, address, promisedNanos(ctx)));
    seen.saw(from, address);
    OptionalMaskConnection.useFor(ctx.req());
    ctx.header(HandshakeHeaders.MASK_OPTIONAL, "true");
    ctx.header(HandshakeHeaders.KEEPS_ALIVE, "true");
  }

  /**
   * Logs a refusal at most once a minute, because a refused process that runs on a copy of a
   * member's disk keeps trying to connect.
   */
  private void warn(String from, String address, String why) {
    long now = System.nanoTime();
    long next = nextWarningNanos.get();
    if (now - next >= 0 && nextWarningNanos.compareAndSet(next, now + WARNING_INTERVAL_NANOS)) {
      log.warn("a connection of {} from {} is refused: {}", from, address, why);
    }
  }

  /**
   * Returns why the certificate is not valid for the member that the caller claims to be, or empty
   * if it is valid.
   */
  private Optional<String> strangerIn(X509Certificate certificate, String from) {
    try {
      String host = addresses.peer(MemberId.parse(from)).getHost();
      return CertificateNames.cover(certificate, host)
          ? Optional.empty()
          : Optional.of(
              "member '%s' has the host %s, but its certificate is for %s"
                  .formatted(from, host, CertificateNames.of(certificate).toList()));
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private ProblemException refuse(Context ctx, String why) {
    counters.refusedHandshake();
    log.debug("connection of {} refused: {}", header(ctx, HandshakeHeaders.FROM), why);
    ctx.header(HandshakeHeaders.REFUSED, why);
    return ProblemException.conflict(Problem.WRONG_CLUSTER, "connection refused: " + why);
  }

  private static String header(Context ctx, String name) {
    return Optional.ofNullable(ctx.header(name)).orElse("");
  }

  private static long promisedNanos(Context ctx) {
    try {
      return Long.parseLong(header(ctx, HandshakeHeaders.PROMISED));
    } catch (NumberFormatException e) {
      // Without a promise, the leader has no lease.
      return 0;
    }
  }

  private boolean receive(ByteBuffer frame, long promisedNanos) {
    int bytes = frame.remaining();
    List<Message> messages;
    try {
      messages = FrameReader.read(FrameCompression.decompress(frame), promisedNanos);
    } catch (MalformedFrameException e) {
      counters.malformed();
      log.warn("malformed frame of {} bytes on the peer port: {}", bytes, e.getMessage());
      return false;
    }
    counters.received(messages.size(), bytes);
    messages.forEach(inbound);
    return true;
  }
}
