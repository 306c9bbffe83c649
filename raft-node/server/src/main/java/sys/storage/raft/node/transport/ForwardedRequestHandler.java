package sys.storage.raft.node.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.member.ThreadLanes;
import sys.storage.raft.node.member.UncaughtErrors;

/**
 * Answers the requests that other members forward to this member as their leader. {@link
 * LeaderLink} is the sending side.
 */
final class ForwardedRequestHandler {

  private static final Logger log = LoggerFactory.getLogger(ForwardedRequestHandler.class);

  /**
   * The idle timeout of a connection. It is long, because a member without clients forwards
   * nothing. It exists so that a connection that broke unnoticed is eventually closed.
   */
  private static final Duration IDLE = Duration.ofMinutes(15);

  private final Supplier<Optional<RaftMember>> member;

  /**
   * Creates the handler.
   *
   * @param member supplies this node's Raft member; empty until the node joins a cluster
   */
  ForwardedRequestHandler(Supplier<Optional<RaftMember>> member) {
    this.member = member;
  }

  /** The connection from one member, which carries its requests and their responses. */
  final class Connection {

    private final Outbox outbox;

    private Connection(Session session) {
      session.setIdleTimeout(IDLE);
      this.outbox = new Outbox(session::sendBinary, session::disconnect);
    }

    /**
     * Answers each request as soon as its outcome is known. The core handles the requests of one
     * frame in a single step.
     *
     * @throws MalformedFrameException if the frame does not consist of requests
     */
    void receive(ByteBuffer frame) throws MalformedFrameException {
      List<ForwardedRequest> asks = ForwardingCodec.asks(frame);
      ThreadLanes.helpAfter(() -> asks.forEach(this::take));
    }

    private void take(ForwardedRequest ask) {
      var unused =
          answer(ask)
              .exceptionally(failure -> failed(ask, failure))
              .thenAccept(
                  answer -> {
                    outbox.add(ForwardingCodec.encode(answer));
                    if (!member.get().map(it -> it.afterAnswers(outbox::flush)).orElse(false)) {
                      outbox.flush();
                    }
                  });
    }
  }

  Connection accept(Session session) {
    return new Connection(session);
  }

  private CompletableFuture<ForwardedResponse> answer(ForwardedRequest ask) {
    Optional<RaftMember> here = member.get();
    if (here.isEmpty()) {
      var blank =
          new RetryableRefusal(
              RetryableRefusal.Why.NOT_LEADING, "this member belongs to no cluster");
      return CompletableFuture.completedFuture(ForwardedResponse.of(ask.id(), blank));
    }
    RaftMember leader = here.get();
    return switch (ask.kind()) {
      case EXECUTE ->
          leader
              .execute(ask.payload())
              .thenApply(result -> ForwardedResponse.of(ask.id(), leader.status().term(), result));
      case POSITION ->
          leader.readable(false).thenApply(result -> ForwardedResponse.of(ask.id(), result));
      case POSITION_BY_LEASE ->
          leader.readable(true).thenApply(result -> ForwardedResponse.of(ask.id(), result));
    };
  }

  private static ForwardedResponse failed(ForwardedRequest ask, Throwable failure) {
    UncaughtErrors.report(failure);
    log.error("a command forwarded by another member failed", failure);
    return ForwardedResponse.unknown(ask.id(), "the leader had an internal error: " + failure);
  }
}
