package sys.storage.raft.server.peers.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.ThreadLanes;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.RequestLog;
import sys.storage.raft.server.http.jetty.SessionWire;

/**
 * Passes the requests that other members forward to the {@link Store}, and sends its responses.
 * {@link LeaderLink} is the sending side.
 */
final class ForwardedRequestHandler {

  private static final Logger log = LoggerFactory.getLogger(ForwardedRequestHandler.class);

  private final Supplier<Store> store;
  private final MemoryAccount account;

  ForwardedRequestHandler(Supplier<Store> store, MemoryAccount account) {
    this.store = store;
    this.account = account;
  }

  /** The connection from one member, which carries its requests and their responses. */
  final class Connection {

    private final Outbox outbox;

    private Connection(Session session) {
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
          var _ = queued.thenRun(this::flushAfterAnswers);
        }
      }
      if (!renewed.isEmpty()) {
        // The renewals share a round, so their responses can share a frame.
        var _ =
            CompletableFuture.allOf(renewed.toArray(CompletableFuture<?>[]::new))
                .thenRun(outbox::flush);
      }
      rounds.forEach(Runnable::run);
    }

    private void flushAfterAnswers() {
      if (!store.get().node().view().map(it -> it.afterAnswers(outbox::flush)).orElse(false)) {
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
    if (ask.kind() == ForwardedRequest.Kind.REQUEST_ID) {
      RequestLog.forwarded(new String(ask.payload(), StandardCharsets.US_ASCII));
    }
    return store.get().answer(ask, starter);
  }

  private static ForwardedResponse failed(ForwardedRequest ask, Throwable failure) {
    UncaughtErrors.report(failure);
    log.error("a request forwarded by another member failed", failure);
    return ForwardedResponse.unknown(ask.id(), "the leader had an internal error: " + failure);
  }
}
