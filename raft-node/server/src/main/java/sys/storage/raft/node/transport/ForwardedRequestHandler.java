package sys.storage.raft.node.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.http.RequestLog;
import sys.storage.raft.node.jetty.SessionWire;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.member.ThreadLanes;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryExhaustedException;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.memory.Payload;
import sys.storage.raft.node.memory.Share;
import sys.storage.raft.node.store.Renewals;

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
  private final MemoryAccount account;

  private volatile Renewals renewals =
      (_, _, _) ->
          CompletableFuture.completedFuture(
              new RetryableRefusal(
                  RetryableRefusal.Why.NOT_LEADING, "the leader's etcd port is closed"));

  /**
   * Creates the handler.
   *
   * @param member supplies this node's Raft member; empty until the node joins a cluster
   */
  ForwardedRequestHandler(Supplier<Optional<RaftMember>> member, MemoryAccount account) {
    this.member = member;
    this.account = account;
  }

  void answerRenewals(Renewals with) {
    renewals = with;
  }

  /** The connection from one member, which carries its requests and their responses. */
  final class Connection {

    private final Outbox outbox;

    private Connection(Session session) {
      session.setIdleTimeout(IDLE);
      this.outbox = new Outbox(new SessionWire(session), account, session::disconnect);
    }

    /**
     * Answers each request as soon as its outcome is known. The core handles the requests of one
     * frame in a single step.
     *
     * @throws MalformedFrameException if the frame does not consist of requests
     */
    void receive(ByteBuffer frame) throws MalformedFrameException {
      List<ForwardedRequest> asks = ForwardingCodec.asks(frame);
      ThreadLanes.helpAfter(() -> take(asks));
    }

    private void take(List<ForwardedRequest> asks) {
      var rounds = new ArrayList<Runnable>(1);
      var renewed = new ArrayList<CompletableFuture<Void>>();
      for (ForwardedRequest ask : asks) {
        CompletableFuture<Void> queued =
            answer(ask, rounds::add)
                .exceptionally(failure -> failed(ask, failure))
                .thenAccept(this::queue);
        if (ask.kind() == ForwardedRequest.Kind.RENEW) {
          renewed.add(queued);
        } else {
          var unused = queued.thenRun(this::flushAfterAnswers);
        }
      }
      if (!renewed.isEmpty()) {
        // The renewals share a round, so their responses can share a frame.
        var unused =
            CompletableFuture.allOf(renewed.toArray(CompletableFuture<?>[]::new))
                .thenRun(outbox::flush);
      }
      rounds.forEach(Runnable::run);
    }

    private void flushAfterAnswers() {
      if (!member.get().map(it -> it.afterAnswers(outbox::flush)).orElse(false)) {
        outbox.flush();
      }
    }

    private void queue(ForwardedResponse answer) {
      try {
        outbox.add(ForwardingCodec.head(answer), answer.payload());
      } catch (MemoryExhaustedException noRoom) {
        queue(ForwardedResponse.unknown(answer.id(), "the leader had no room for the reply"));
      }
    }

    /** Discards the responses that have not been sent. */
    void close() {
      outbox.close();
    }
  }

  Connection accept(Session session) {
    return new Connection(session);
  }

  private CompletableFuture<ForwardedResponse> answer(ForwardedRequest ask, Executor starter) {
    Optional<RaftMember> here = member.get();
    if (here.isEmpty()) {
      var blank =
          new RetryableRefusal(
              RetryableRefusal.Why.NOT_LEADING, "this member belongs to no cluster");
      return CompletableFuture.completedFuture(ForwardedResponse.of(ask.id(), blank));
    }
    RaftMember leader = here.get();
    return switch (ask.kind()) {
      case EXECUTE -> execute(leader, ask);
      case RENEW ->
          renewals
              .renew(leader, ask.payload(), starter)
              .thenApply(result -> ForwardedResponse.of(ask.id(), 0, result));
      case REQUEST_ID -> {
        RequestLog.forwarded(new String(ask.payload(), StandardCharsets.US_ASCII));
        yield CompletableFuture.completedFuture(
            ForwardedResponse.ofActivity(ask.id(), leader.executesLong()));
      }
      case ACTIVITY ->
          CompletableFuture.completedFuture(
              ForwardedResponse.ofActivity(ask.id(), leader.executesLong()));
      case POSITION ->
          leader
              .readable(false, starter)
              .thenApply(result -> ForwardedResponse.of(ask.id(), result));
      case POSITION_BY_LEASE ->
          leader
              .readable(true, starter)
              .thenApply(result -> ForwardedResponse.of(ask.id(), result));
    };
  }

  private CompletableFuture<ForwardedResponse> execute(RaftMember leader, ForwardedRequest ask) {
    long id = ask.id();
    Reservation memory = account.newReservation(Share.MEMBERS);
    // The leader cannot wait for memory, because it already holds the command. The member that
    // forwarded the command waits instead, and then sends the command again.
    if (ask.payload().length > Payload.TINY_BYTES && !memory.tryTake(ask.payload().length)) {
      return CompletableFuture.completedFuture(
          ForwardedResponse.overloaded(id, account.pool(Share.MEMBERS).refusal()));
    }
    return leader
        .execute(ask.payload())
        .whenComplete((_, _) -> memory.giveBack())
        .thenApply(result -> ForwardedResponse.of(id, leader.status().term(), result));
  }

  private static ForwardedResponse failed(ForwardedRequest ask, Throwable failure) {
    UncaughtErrors.report(failure);
    log.error("a command forwarded by another member failed", failure);
    return ForwardedResponse.unknown(ask.id(), "the leader had an internal error: " + failure);
  }
}
