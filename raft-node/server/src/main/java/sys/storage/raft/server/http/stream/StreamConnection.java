package sys.storage.raft.server.http.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamRecord;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamReply.Status;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.OperationResult;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.clientlog.RequestCost;
import sys.storage.raft.server.clients.threads.SharedThread;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.telemetry.StreamMetrics;
import sys.storage.raft.server.process.telemetry.StreamMetrics.Method;

/**
 * Executes the operations of one {@code /stream} WebSocket. Operations go to a {@link StreamRouter}
 * as they arrive, and {@link StreamReplyWriter} sends the results. Reading from the socket pauses
 * while too many operations are unanswered.
 */
final class StreamConnection {

  private static final int WINDOW = 2_048;

  /** The heap for the objects of an operation in progress. */
  private static final int OPERATION_BYTES = 256;

  /** How long a client has to act on the refusals of a stopping member. */
  private static final long REFUSING_MILLIS = 250;

  private static final long LOOK_MILLIS = 10;

  private static final String STOPPING = "the member is shutting down: try another member";
  private static final byte[] NOTHING = new byte[0];

  private final NodeView node;
  private final ReadableState state;
  private final StreamRouter router;
  private final PeerAddresses addresses;
  private final MemoryAccount memory;
  private final StreamAuthenticator user;
  private final StreamMetrics metrics;
  private final ClientLog clientLog;
  private final SocketAddress clientAddress;
  private final Session session;

  /** How many more operations may be accepted before earlier ones are answered. */
  private final Semaphore window = new Semaphore(WINDOW);

  private final SharedThread reads = new SharedThread();
  private final StreamReplyWriter answers;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.SERVING);

  private enum Phase {
    SERVING,
    REFUSING,
    /** The close frame refuses further requests. Replies would keep the stream busy forever. */
    CLOSING
  }

  /** A request in progress, with the memory that it holds until its reply is written. */
  private record PendingRequest(
      long id, Method method, ByteString key, int bytes, long sinceNanos, Reservation memory) {}

  StreamConnection(
      NodeView node,
      ReadableState state,
      StreamRouter router,
      PeerAddresses addresses,
      MemoryAccount memory,
      StreamAuthenticator user,
      StreamMetrics metrics,
      ClientLog clientLog,
      Session session) {
    this.node = node;
    this.state = state;
    this.router = router;
    this.addresses = addresses;
    this.memory = memory;
    this.user = user;
    this.metrics = metrics;
    this.clientLog = clientLog;
    this.clientAddress = session.getRemoteSocketAddress();
    this.session = session;
    this.answers = new StreamReplyWriter(node, session, memory, reads);
  }

  /**
   * Accepts requests in order without blocking. Only one thread may call this at a time.
   *
   * @return the remaining requests, starting with the first one that would have to wait
   */
  List<StreamRequest> acceptAtOnce(List<StreamRequest> requests) {
    if (!user.isKnown()) {
      return requests;
    }
    for (int next = 0; next < requests.size(); next++) {
      StreamRequest request = requests.get(next);
      Reservation taken = memory.newReservation(Share.REQUESTS);
      if (!window.tryAcquire()) {
        return requests.subList(next, requests.size());
      }
      if (!taken.tryTake(heapBytes(request))) {
        window.release();
        return requests.subList(next, requests.size());
      }
      start(asked(request, taken), request);
    }
    return List.of();
  }

  /** Accepts requests in order, and may block. Only one thread may call this at a time. */
  void accept(List<StreamRequest> requests) {
    boolean verified = user.look();
    try {
      for (StreamRequest request : requests) {
        window.acquire();
        PendingRequest asked = asked(request, memory.newReservation(Share.REQUESTS));
        if (!verified) {
          error(asked, Status.OVERLOADED, "too many logins are waiting: retry later");
          continue;
        }
        try {
          asked.memory().take(heapBytes(request));
          start(asked, request);
        } catch (MemoryExhaustedException e) {
          error(asked, Status.OVERLOADED, String.valueOf(e.getMessage()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static int heapBytes(StreamRequest request) {
    return OPERATION_BYTES + dataBytes(request);
  }

  private static int dataBytes(StreamRequest request) {
    int value = request instanceof StreamRequest.Put put ? put.value().length : 0;
    return request.key().length + value;
  }

  private static PendingRequest asked(StreamRequest request, Reservation taken) {
    return new PendingRequest(
        request.id(),
        method(request),
        UnsafeByteOperations.unsafeWrap(request.key()),
        dataBytes(request),
        System.nanoTime(),
        taken);
  }

  /** Refuses further requests, and closes the stream once the others have their replies. */
  void sendAway() {
    if (phase.compareAndSet(Phase.SERVING, Phase.REFUSING)) {
      Thread.ofVirtual().name("stream").start(this::closeWhenAnswered);
    }
  }

  private void closeWhenAnswered() {
    try {
      Thread.sleep(REFUSING_MILLIS);
      phase.set(Phase.CLOSING);
      while (window.availablePermits() < WINDOW || !answers.isIdle()) {
        if (!session.isOpen()) {
          return;
        }
        Thread.sleep(LOOK_MILLIS);
      }
      session.close(StreamCodec.SENT_AWAY, STOPPING, Callback.NOOP);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void start(PendingRequest asked, StreamRequest request) {
    switch (Objects.requireNonNull(phase.get())) {
      case SERVING -> execute(asked, request);
      case REFUSING -> error(asked, Status.NO_LEADER, STOPPING);
      case CLOSING -> free(asked);
    }
  }

  private void execute(PendingRequest asked, StreamRequest request) {
    Optional<MemberView> member = node.view();
    if (member.isEmpty()) {
      error(asked, Status.NO_LEADER, node.self().name() + " belongs to no cluster yet");
      return;
    }
    Optional<String> distrust = node.distrust();
    if (distrust.isPresent()) {
      error(asked, Status.NO_LEADER, distrust.get());
      return;
    }
    try {
      Key key = Key.of(request.key());
      if (!RequestParser.isKeyText(request.key())) {
        throw new IllegalArgumentException("the key is not UTF-8, or contains U+0000");
      }
      switch (request) {
        case StreamRequest.Put(long _, UUID client, long sequence, byte[] _, byte[] value) ->
            write(
                member.get(), asked, client, sequence, new Operation.Put(key, Value.forAll(value)));
        case StreamRequest.Delete(long _, UUID client, long sequence, byte[] _) ->
            write(member.get(), asked, client, sequence, new Operation.Delete(key));
        case StreamRequest.Get(long _, Consistency consistency, byte[] _) ->
            read(member.get(), asked, consistency, key, found -> found.value().bytes());
        case StreamRequest.Read(long _, Consistency consistency, byte[] _) ->
            read(member.get(), asked, consistency, key, StreamConnection::record);
      }
    } catch (IllegalArgumentException e) {
      error(asked, Status.BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  private static Method method(StreamRequest request) {
    return switch (request) {
      case StreamRequest.Put _ -> Method.PUT;
      case StreamRequest.Delete _ -> Method.DELETE;
      case StreamRequest.Get _ -> Method.GET;
      case StreamRequest.Read _ -> Method.READ;
    };
  }

  private void write(
      MemberView member, PendingRequest asked, UUID clientId, long sequence, Operation operation) {
    if (sequence < 0) {
      throw new IllegalArgumentException(
          "sequence %d is negative: use a positive number, or 0 for no session"
              .formatted(sequence));
    }
    Optional<ClientSequence> retry =
        sequence == 0 ? Optional.empty() : Optional.of(new ClientSequence(clientId, sequence));
    var command = new Command(retry, List.of(), List.of(operation));
    byte[] named;
    try {
      named = user.named(CommandCodec.encode(command));
    } catch (EtcdFailure refused) {
      error(asked, Status.FORBIDDEN, refused.reason().text());
      return;
    }
    if (retry.isPresent()) {
      var origin = new CommandWithCaller.Origin(user.address(), memory.limits().sessions());
      named = CommandWithCaller.from(origin, named);
    }
    var _ =
        router
            .execute(named)
            .thenAccept(result -> written(member, asked, result))
            .exceptionally(failure -> failed(asked, failure));
  }

  private void written(MemberView member, PendingRequest asked, CommandResult result) {
    switch (result) {
      case CommandResult.Executed(long index, byte[] reply) -> executed(asked, index, reply);
      case CommandResult.Unknown(String why) -> error(asked, Status.OUTCOME_UNKNOWN, why);
      case RetryableRefusal notNow -> refused(member, asked, notNow);
    }
  }

  private void executed(PendingRequest asked, long index, byte[] reply) {
    switch (OutcomeCodec.decode(reply)) {
      case Outcome.Done(long revision, List<OperationResult> results) -> {
        boolean missing =
            results.getFirst() instanceof OperationResult.DeleteDone(boolean existed) && !existed;
        answer(
            asked,
            new StreamReply(
                asked.id(), missing ? Status.NOT_FOUND : Status.OK, revision, index, NOTHING));
      }
      case Outcome.ConditionFailed _ ->
          throw new IllegalStateException("a command without conditions failed one");
      case Outcome.Rejected rejected -> {
        Status status =
            switch (rejected.reason()) {
              case MALFORMED, FUTURE_REVISION -> Status.BAD_REQUEST;
              case SEQUENCE_TOO_OLD -> Status.OUTCOME_UNKNOWN;
              case QUOTA_EXCEEDED -> Status.DISK_FULL;
              case TOO_MANY_CLIENTS -> Status.OVERLOADED;
              case UNAUTHENTICATED, FORBIDDEN -> Status.FORBIDDEN;
            };
        error(asked, status, rejected.text());
      }
    }
  }

  private static byte[] record(KeyValue found) {
    return new StreamRecord(found.createRevision(), found.version(), found.value().bytes())
        .encode();
  }

  private void read(
      MemberView member,
      PendingRequest asked,
      Consistency consistency,
      Key key,
      Function<KeyValue, byte[]> payload) {
    if (consistency == Consistency.LOCAL) {
      // Use another thread, because the read may block while it waits for memory.
      var _ =
          CompletableFuture.runAsync(() -> found(asked, key, payload), reads::execute)
              .exceptionally(failure -> failed(asked, failure));
      return;
    }
    // Look the key up on another thread. The lookup may block, which would hold up the thread that
    // confirms all reads.
    var _ =
        router
            .readable(member, consistency == Consistency.LEASE)
            .thenAcceptAsync(
                result -> {
                  switch (result) {
                    case ReadResult.Ready _ -> found(asked, key, payload);
                    case RetryableRefusal notNow -> refused(member, asked, notNow);
                  }
                },
                reads::execute)
            .exceptionally(failure -> failed(asked, failure));
  }

  private void found(PendingRequest asked, Key key, Function<KeyValue, byte[]> payload) {
    Optional<String> refusal = user.refusal(key);
    if (refusal.isPresent()) {
      error(asked, Status.FORBIDDEN, refusal.get());
      return;
    }
    answers.awaitRoom();
    StateReadResult.Found<Optional<KeyValue>> read =
        asked
            .memory()
            .read(
                () -> state.get(key),
                it -> it.value().map(KeyValue::bytes).orElse(0),
                reads::leave);
    answer(
        asked,
        read.value()
            .map(value ->
                new StreamReply(
                    asked.id(),
                    Status.OK,
                    value.modRevision(),
                    read.appliedIndex(),
                    payload.apply(value)))
            .orElseGet(() ->
                new StreamReply(asked.id(), Status.NOT_FOUND, 0, read.appliedIndex(), NOTHING)));
  }

  /**
   * Returns the leader's address. A client that uses TLS gets an {@code https} address, so that it
   * does not switch to plain text when it reconnects.
   */
  private String address(MemberId leader) {
    String address = addresses.advertisedClient(leader).orElse(addresses.client(leader).toString());
    return session.isSecure() ? address.replaceFirst("^http:", "https:") : address;
  }

  private void refused(MemberView member, PendingRequest asked, RetryableRefusal notNow) {
    switch (notNow.why()) {
      case NOT_LEADING ->
          member
              .status()
              .leader()
              .filter(leader -> !leader.equals(member.self()))
              .ifPresentOrElse(
                  leader -> error(asked, Status.NOT_LEADER, address(leader)),
                  () -> error(asked, Status.NO_LEADER, notNow.text()));
      case OVERLOADED -> error(asked, Status.OVERLOADED, notNow.text());
      case FULL -> error(asked, Status.DISK_FULL, notNow.text());
      case STOPPING, STANDBY -> error(asked, Status.NO_LEADER, notNow.text());
    }
  }

  private Void failed(PendingRequest asked, Throwable failure) {
    UncaughtErrors.report(failure);
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    // Either there was no memory for the value, or the node hit an internal error.
    Status status = cause instanceof MemoryExhaustedException ? Status.OVERLOADED : Status.INTERNAL;
    error(asked, status, String.valueOf(cause.getMessage()));
    return null;
  }

  private void error(PendingRequest asked, Status status, String text) {
    answer(asked, new StreamReply(asked.id(), status, 0, 0, text.getBytes(StandardCharsets.UTF_8)));
  }

  private AnsweredRequest describe(PendingRequest asked, StreamReply reply) {
    return new AnsweredRequest(
        user.name(),
        asked.method() + " " + HttpRoute.STREAM.path(),
        List.of(new AnsweredRequest.Keys(asked.key(), ByteString.EMPTY)),
        reply.status().name());
  }

  private void answer(PendingRequest asked, StreamReply reply) {
    var cost =
        new RequestCost(
            System.nanoTime() - asked.sinceNanos(), asked.bytes(), reply.payload().length);
    metrics.answered(asked.method(), reply.status(), cost.nanos());
    if (clientLog.requests().isCounting()) {
      clientLog.requests().add(clientAddress, user.name());
    }
    if (cost.isSlowOrLarge()) {
      clientLog.expensive(clientAddress, cost, () -> describe(asked, reply));
    }
    answers.add(reply, () -> free(asked));
  }

  private void free(PendingRequest asked) {
    asked.memory().giveBack();
    window.release();
  }
}
