package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.NanoTime;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.OperationResult;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.store.Store.WhenBehind;
import sys.storage.raft.server.http.ProblemRenderer;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestId;
import sys.storage.raft.server.http.RequestLog;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.http.jetty.FastPathHandler;

/**
 * Carries out one {@link SimpleKvRequest} on the fast path. A request that turns out to need more
 * than the fast path can do, and that has had no effect yet, is restarted on the regular path,
 * {@link KvRoutes}.
 */
final class FastPathExchange {

  /** Larger values are read on the regular path, which may wait for memory. */
  private static final int MAX_VALUE_BYTES = 4 << 10;

  /** The heap of a virtual thread that waits for the state's lock. */
  private static final int THREAD_BYTES = 2 << 10;

  private static final Executor DIRECT = Runnable::run;

  private static final HttpField JSON =
      new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, RequestBodyReader.JSON);
  private static final HttpField BYTES =
      new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, RequestBodyReader.BYTES);
  private static final HttpField NOT_STORED =
      new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");
  private static final HttpField BY_ACCEPT = new PreEncodedHttpField(HttpHeader.VARY, "Accept");

  private final FastPathKvHandler route;
  private final Request request;
  private final Response response;
  private final Callback callback;
  private final SimpleKvRequest simple;
  private final Key key;
  private final Caller caller;
  private final Optional<String> id;
  private final Reservation taken;

  FastPathExchange(
      FastPathKvHandler route,
      Request request,
      Response response,
      Callback callback,
      SimpleKvRequest simple,
      Caller caller,
      Reservation taken) {
    this.caller = caller;
    this.id =
        simple
            .id()
            .map(HttpField::getValue)
            .or(() -> RequestLog.isOn() ? Optional.of(RequestId.draw()) : Optional.empty());
    this.route = route;
    this.request = request;
    this.response = response;
    this.callback = callback;
    this.simple = simple;
    this.key = simple.key();
    this.taken = taken;
  }

  /**
   * @param body empty if the body has not fully arrived
   */
  void begin(MemberView member, Optional<ByteBuffer> body) {
    guarded(() -> dispatch(member, body));
  }

  private void dispatch(MemberView member, Optional<ByteBuffer> body) {
    if (RequestLog.isOn() && !simple.local()) {
      id.ifPresent(route.store()::announce);
    }
    switch (simple.method()) {
      case GET -> read();
      case PUT ->
          body.flatMap(this::value)
              .ifPresentOrElse(
                  value -> write(member, new Operation.Put(key, Value.of(value))), this::fallBack);
      case DELETE -> write(member, new Operation.Delete(key));
    }
  }

  private Optional<byte[]> value(ByteBuffer body) {
    var bytes = new byte[body.remaining()];
    body.get(bytes);
    return simple.value(bytes);
  }

  /** Falls back to the regular path. The request must have had no effect so far. */
  private void fallBack() {
    taken.giveBack();
    route.giveUp(request, response, callback);
  }

  private void fallBack(Throwable failure) {
    UncaughtErrors.report(failure);
    fallBack();
  }

  /**
   * Passes the outcome to {@code next} once it is available. If the future fails, the request has
   * had no effect, so the request falls back to the regular path.
   */
  private <T> void then(CompletableFuture<T> outcome, Executor answers, Consumer<T> next) {
    var _ =
        outcome.whenCompleteAsync(
            (found, failure) ->
                guarded(failure == null ? () -> next.accept(found) : () -> fallBack(failure)),
            answers);
  }

  /** Without this guard, a step that throws would keep its memory, and might never answer. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error fault) {
      taken.giveBack();
      route.giveUp(request, response, callback, fault);
    }
  }

  private void write(MemberView member, Operation operation) {
    if (!route.users().permits(caller, PermissionChecker.Use.WRITE, key)) {
      fallBack();
      return;
    }
    byte[] command =
        CommandCodec.encode(new Command(Optional.empty(), List.of(), List.of(operation)));
    byte[] named =
        caller.equals(Caller.ANONYMOUS) ? command : CommandWithCaller.encode(caller, command);
    then(
        route.store().execute(named, WhenBehind.ANSWER, route.answers()),
        written -> (member.answersOne() ? DIRECT : route.answers()).execute(written),
        this::answer);
  }

  private void answer(CommandResult result) {
    switch (result) {
      case CommandResult.Executed(long index, byte[] reply) -> {
        if (!(OutcomeCodec.decode(reply) instanceof Outcome.Done done)) {
          fallBack(); // The permissions have changed, so the command had no effect.
          return;
        }
        boolean existed =
            done.results().getFirst() instanceof OperationResult.DeleteDone(boolean there) && there;
        written(existed, done.revision(), index);
      }
      case RetryableRefusal _ -> fallBack();
      case CommandResult.Unknown(String why) -> fail(ProblemException.outcomeUnknown(why));
    }
  }

  private void read() {
    if (simple.local()) {
      // Deferred, so that the selector thread reads all waiting requests before it answers any.
      route.answers().execute(() -> guarded(this::readState));
      return;
    }
    then(
        route.store().readable(false, route.answers()),
        route.answers(),
        result -> {
          if (result instanceof ReadResult.Ready) {
            readState();
          } else {
            fallBack();
          }
        });
  }

  private void readState() {
    ReadableState state = route.state();
    state
        .readAtOnce(() -> Optional.of(state.get(key)))
        .ifPresentOrElse(this::answer, this::readAfterCommand);
  }

  /**
   * Waits for the state's lock on another thread than the selector. Most commands are short, so the
   * regular path would cost far more than the wait.
   */
  private void readAfterCommand() {
    if (taken.tryTake(THREAD_BYTES)) {
      Thread.startVirtualThread(() -> guarded(() -> answer(route.state().get(key))));
    } else {
      fallBack();
    }
  }

  private void answer(StateReadResult.Found<Optional<KeyValue>> read) {
    int bytes = KvRoutes.valueBytes(read);
    // Permissions are checked last, because a follower may have applied a change of them meanwhile.
    if (!route.users().permits(caller, PermissionChecker.Use.READ, key)
        || bytes > MAX_VALUE_BYTES
        || !taken.tryTake(bytes)) {
      fallBack();
      return;
    }
    read.value().ifPresentOrElse(found -> found(found, read), () -> absent(read));
  }

  // Responses. Each header is set once, so `add` saves the search that `put` makes.

  private void written(boolean existed, long revision, long index) {
    String deleted =
        simple.method() == SimpleKvRequest.Method.DELETE ? ",\"deleted\":" + existed : "";
    String body =
        "{\"key\":\""
            + simple.name()
            + '"'
            + deleted
            + ",\"revision\":"
            + revision
            + ",\"index\":"
            + index
            + '}';
    response.getHeaders().add(JSON);
    position(index, revision);
    write(200, body.getBytes(US_ASCII));
  }

  private void found(KeyValue found, StateReadResult.Found<?> read) {
    byte[] body = simple.json() ? json(found, read.appliedIndex()) : found.value().bytes();
    if (body.length > FastPathHandler.MAX_RESPONSE_BYTES) {
      fallBack(); // JSON escapes can make a value six times as long.
      return;
    }
    response.getHeaders().add(NOT_STORED);
    position(read.appliedIndex(), read.revision());
    response
        .getHeaders()
        .add(simple.json() ? JSON : BYTES)
        .add(HttpHeader.ETAG, "\"" + found.modRevision() + "\"")
        .add(BY_ACCEPT);
    write(200, body);
  }

  private byte[] json(KeyValue found, long index) {
    try {
      return Json.MAPPER.writeValueAsBytes(new KeyValueJson.Value(found, index, simple.local()));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write an answer as JSON", e);
    }
  }

  private void absent(StateReadResult.Found<Optional<KeyValue>> read) {
    response.getHeaders().add(NOT_STORED);
    position(read.appliedIndex(), read.revision());
    fail(KvRoutes.absent(key, read));
  }

  private void position(long index, long revision) {
    response
        .getHeaders()
        .add(KvHeaders.INDEX, Long.toString(index))
        .add(KvHeaders.REVISION, Long.toString(revision));
  }

  private void fail(ProblemException problem) {
    response.getHeaders().add(HttpHeader.CONTENT_TYPE, ProblemRenderer.MEDIA_TYPE);
    write(
        problem.problem().status(),
        ProblemRenderer.bytes(problem.problem(), request.getHeaders().contains(HttpHeader.ACCEPT)));
  }

  private void identify(String name, int status) {
    response.getHeaders().add(RequestId.HEADER, name);
    if (RequestLog.isOn()) {
      String asked =
          RequestLog.describe(request.getMethod(), RequestParser.KEY_PATH + simple.name());
      RequestLog.answered(name, asked, status, NanoTime.since(request.getBeginNanoTime()) / 1e6);
    }
  }

  private void write(int status, byte[] body) {
    taken.giveBack();
    route
        .metrics()
        .request(request.getMethod(), status, NanoTime.since(request.getBeginNanoTime()));
    id.ifPresent(name -> identify(name, status));
    response.setStatus(status);
    response.write(true, ByteBuffer.wrap(body), callback);
  }
}
