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
import sys.storage.raft.node.member.NotNow;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.ThreadLanes;
import sys.storage.raft.node.member.Uncaught;

/** Answers what other members ask of this one, which leads: see {@link LeaderLink}. */
final class LeaderDesk {

  private static final Logger log = LoggerFactory.getLogger(LeaderDesk.class);

  /**
   * Members without clients ask nothing; a connection that is gone without a word ends some time.
   */
  private static final Duration IDLE = Duration.ofMinutes(15);

  private final Supplier<Optional<RaftMember>> member;

  /**
   * @param member empty while the node is blank
   */
  LeaderDesk(Supplier<Optional<RaftMember>> member) {
    this.member = member;
  }

  /** One connection: what another member asks, and the answers to it. */
  final class Visitor {

    private final Outbox outbox;

    private Visitor(Session session) {
      session.setIdleTimeout(IDLE);
      this.outbox = new Outbox(session::sendBinary, session::disconnect);
    }

    /**
     * Answers as soon as the outcomes are known; many asks of a frame are one turn of the core.
     *
     * @throws MalformedFrameException when the frame holds no asks
     */
    void receive(ByteBuffer frame) throws MalformedFrameException {
      List<Ask> asks = AskCodec.asks(frame);
      ThreadLanes.helpAfter(() -> asks.forEach(this::take));
    }

    private void take(Ask ask) {
      var unused =
          answer(ask)
              .exceptionally(failure -> failed(ask, failure))
              .thenAccept(
                  answer -> {
                    outbox.add(AskCodec.encode(answer));
                    if (!member.get().map(it -> it.afterAnswers(outbox::flush)).orElse(false)) {
                      outbox.flush();
                    }
                  });
    }
  }

  Visitor welcome(Session session) {
    return new Visitor(session);
  }

  private CompletableFuture<Answer> answer(Ask ask) {
    Optional<RaftMember> here = member.get();
    if (here.isEmpty()) {
      var blank = new NotNow(NotNow.Why.NOT_LEADING, "this member belongs to no cluster");
      return CompletableFuture.completedFuture(Answer.of(ask.id(), blank));
    }
    RaftMember leader = here.get();
    return switch (ask.kind()) {
      case EXECUTE ->
          leader
              .execute(ask.payload())
              .thenApply(result -> Answer.of(ask.id(), leader.status().term(), result));
      case POSITION -> leader.readable(false).thenApply(result -> Answer.of(ask.id(), result));
      case POSITION_BY_LEASE ->
          leader.readable(true).thenApply(result -> Answer.of(ask.id(), result));
    };
  }

  private static Answer failed(Ask ask, Throwable failure) {
    Uncaught.report(failure);
    log.error("a command forwarded by another member failed", failure);
    return Answer.unknown(ask.id(), "the leader had an internal error: " + failure);
  }
}
