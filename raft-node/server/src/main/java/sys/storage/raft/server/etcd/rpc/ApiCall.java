package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerStreamTracer.ServerCallInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;

/**
 * One call of a gRPC service, whichever protocol its client speaks. The service's callbacks run on
 * the connection's event loop, so they must not block. The service may respond on any thread.
 */
public abstract class ApiCall extends ServerCall<Message, Message> {

  private static final Logger log = LoggerFactory.getLogger(ApiCall.class);
  private static final Context.Key<ApiCall> CURRENT = Context.key("call");

  /** The last fraction of a timeout, in which a cancellation counts as a missed deadline. */
  private static final double DEADLINE_MARGIN = 0.1;

  private final CallRegistry port;
  private final ServerMethodDefinition<Message, Message> method;
  private final Attributes client;
  private final CallMemory memory;
  private final EventExecutor loop;
  private final CallLogEntry logEntry;
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile boolean cancelled;

  // Only the event loop uses the following fields.
  private final List<ServerStreamTracer> tracers = new ArrayList<>(2);
  private Context context = Context.ROOT;
  private Optional<CancellableContext> cancellation = Optional.empty();
  private Listener<Message> service = new Listener<>() {};
  private Optional<ScheduledFuture<?>> deadline = Optional.empty();
  private long timeoutNanos;
  private long asked;
  private boolean halfClosed;

  /** Whether a callback of the service is running. Callbacks must not nest. */
  private boolean inService;

  /**
   * @param memory closed when the call ends
   */
  protected ApiCall(
      CallRegistry port,
      ServerMethodDefinition<Message, Message> method,
      Attributes client,
      CallMemory memory,
      EventExecutor loop) {
    this.port = port;
    this.method = method;
    this.client = client;
    this.memory = memory;
    this.loop = loop;
    this.logEntry = new CallLogEntry(method.getMethodDescriptor());
  }

  /** Returns the time until the client's deadline, if any. Only for the call's event loop. */
  public final Optional<Duration> timeLeft() {
    return deadline.map(timer -> Duration.ofNanos(timer.getDelay(TimeUnit.NANOSECONDS)));
  }

  /** Returns the call that the current context belongs to. */
  public static ApiCall current() {
    ApiCall call = CURRENT.get();
    if (call == null) {
      throw new IllegalStateException("the current context belongs to no call");
    }
    return call;
  }

  /** Returns the address of the call's client. */
  public final InetSocketAddress client() {
    return (InetSocketAddress) Objects.requireNonNull(client.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
  }

  public final ClientConnection connection() {
    return ClientConnection.of(client);
  }

  /**
   * Counts this call, and a connection that has no user yet, for a holder.
   *
   * @throws StatusRuntimeException if the holder has no room for the connection
   */
  public final void claimFor(Holder holder) {
    memory.handTo(holder);
    Optional<String> refusal = connection().claim(holder);
    if (refusal.isPresent()) {
      throw TooManyRequests.because(refusal.get()).asRuntimeException();
    }
  }

  /** Returns whether the client may send further requests. Only for the call's event loop. */
  public final boolean expectsRequests() {
    return !halfClosed && !getMethodDescriptor().getType().clientSendsOneMessage();
  }

  /** Names the call's authenticated user for the log. */
  public final void identify(String user) {
    logEntry.identify(user);
  }

  /** Returns the next request, or empty if none is available yet. Runs on the event loop. */
  protected abstract Optional<Message> nextRequest();

  /** Whether {@link #nextRequest} has returned the client's last request. */
  protected abstract boolean hasReceivedAll();

  /** Sends an encoded response. The caller still has to close the payload. */
  public final void send(Payload response) {
    logEntry.sent(response.size());
    port.countSent(response.size());
    write(response);
  }

  /** Carries out {@link #send} in the client's protocol. */
  protected abstract void write(Payload response);

  /** Lets responses wait for {@link #flush}, so that several of them share a system call. */
  public void batchResponses() {}

  /** Sends the responses that wait because of {@link #batchResponses}. */
  public void flush() {}

  /** Ends the response. Runs on the event loop. */
  protected abstract void finish(Status status, Metadata trailers);

  private void trace(Metadata headers) {
    context = memory.addTo(port.root()).withValue(CURRENT, this);
    for (ServerStreamTracer.Factory factory : port.tracers()) {
      ServerStreamTracer tracer =
          factory.newServerStreamTracer(getMethodDescriptor().getFullMethodName(), headers);
      context = tracer.filterContext(context);
      tracer.serverCallStarted(new Info());
      tracers.add(tracer);
    }
  }

  /**
   * Answers and counts a call that got no memory, instead of starting it. The call ends before this
   * method returns, so that a burst of such calls cannot fill the heap. Must run on the event loop.
   */
  public final void refuse(MemoryExhaustedException reason) {
    over.set(true);
    trace(new Metadata());
    Status status =
        TooManyRequests.forClientOf(getMethodDescriptor(), TooManyRequests.because(reason));
    endNow(status, () -> finish(status, new Metadata()));
  }

  /** Hands the call to its service. Must run on the event loop. */
  public final void start(Metadata headers) {
    trace(headers);
    if (over.get()) {
      return;
    }
    cancellation = Optional.of(context.withCancellation());
    context = cancellation.get();
    port.add(this);
    callService(() -> {
      service = method.getServerCallHandler().startCall(this, headers);
      stayOpenIfStream(); // Only now is it known who holds the stream.
      service.onReady();
    });
    deliver();
  }

  /**
   * Runs an action when the time in a {@code grpc-timeout} header has elapsed, unless the call ends
   * first. Must run on the event loop.
   *
   * @throws IllegalArgumentException if the header is malformed
   */
  protected final void expireAfter(CharSequence timeout, Runnable expire) {
    timeoutNanos = GrpcHeaders.nanos(timeout);
    deadline = Optional.of(loop.schedule(expire, timeoutNanos, TimeUnit.NANOSECONDS));
  }

  private void stayOpenIfStream() {
    if (getMethodDescriptor().getType() != MethodType.UNARY) {
      memory.stayOpen();
    }
  }

  private final class Info extends ServerCallInfo<Message, Message> {

    @Override
    public MethodDescriptor<Message, Message> getMethodDescriptor() {
      return method.getMethodDescriptor();
    }

    @Override
    public Attributes getAttributes() {
      return client;
    }

    @Override
    public String getAuthority() {
      return "";
    }
  }

  private void callService(Runnable callback) {
    inService = true;
    Context previous = context.attach();
    try {
      callback.run();
    } catch (StatusRuntimeException refused) {
      fail(refused.getStatus(), Optional.ofNullable(refused.getTrailers()).orElse(new Metadata()));
    } catch (MemoryExhaustedException refused) {
      fail(TooManyRequests.because(refused));
    } catch (RuntimeException | Error fault) {
      UncaughtErrors.report(fault);
      log.error("{} failed", getMethodDescriptor().getFullMethodName(), fault);
      fail(Status.UNKNOWN.withDescription("internal error: see the member's log"));
    } finally {
      context.detach(previous);
      inService = false;
    }
  }

  /** Passes the available requests to the service. Must run on the event loop. */
  protected final void deliver() {
    if (!inService && !halfClosed && !over.get()) {
      callService(this::deliverRequests);
    }
  }

  private void deliverRequests() {
    // A client that does not read its responses gets no further requests through.
    while (asked > 0 && !over.get() && isReady()) {
      Optional<Message> request = nextRequest();
      if (request.isEmpty()) {
        break;
      }
      asked--;
      logEntry.received(request.get());
      service.onMessage(request.get());
    }
    if (!over.get() && hasReceivedAll()) {
      halfClosed = true;
      stayOpenIfStream();
      service.onHalfClose();
    }
  }

  /** Tells the service that the client has read responses. Must run on the event loop. */
  protected final void ready() {
    if (inService) {
      CallRegistry.onLoop(loop, this::ready);
    } else if (!over.get()) {
      callService(service::onReady);
      deliver();
    }
  }

  @Override
  public final void request(int messages) {
    if (loop.inEventLoop()) {
      asked += messages;
      deliver();
    } else {
      CallRegistry.onLoop(loop, () -> request(messages));
    }
  }

  @Override
  public final void sendHeaders(Metadata headers) {
    // The headers are sent with the first message, as in etcd.
  }

  @Override
  public final void sendMessage(Message message) {
    try (Payload encoded = port.account().hold(message.toByteArray(), 0)) {
      send(encoded);
    } catch (MemoryExhaustedException refused) {
      fail(Status.UNAVAILABLE.withDescription("etcdserver: " + refused.getMessage()));
    }
  }

  @Override
  public final void close(Status status, Metadata trailers) {
    if (!over.getAndSet(true)) {
      respond(status, trailers);
    }
  }

  /** Ends the call with an error, which the service sees as a cancellation. */
  public final void fail(Status status) {
    fail(status, new Metadata());
  }

  private void fail(Status status, Metadata trailers) {
    if (!over.getAndSet(true)) {
      cancelled = true;
      respond(status, trailers);
    }
  }

  private void respond(Status status, Metadata trailers) {
    Status sent = TooManyRequests.forClientOf(getMethodDescriptor(), status);
    end(sent, () -> finish(sent, trailers));
  }

  /** Ends the call without a response, because the client has gone. Must run on the event loop. */
  protected final void cancel() {
    if (!over.getAndSet(true)) {
      cancelled = true;
      end(hasMissedDeadline() ? Status.DEADLINE_EXCEEDED : Status.CANCELLED, () -> {});
    }
  }

  /**
   * A client's timer starts before the member's, so a client that times out cancels shortly before
   * the deadline. The deadline of a watch or a lock is no failure of the member.
   */
  private boolean hasMissedDeadline() {
    return !memory.isLongLived()
        && deadline.isPresent()
        && deadline.get().getDelay(TimeUnit.NANOSECONDS) <= timeoutNanos * DEADLINE_MARGIN;
  }

  private void end(Status status, Runnable respond) {
    CallRegistry.onLoop(loop, () -> endNow(status, respond));
  }

  private void endNow(Status status, Runnable respond) {
    // Count the call first, so that a client with the response also sees it in the metrics.
    tracers.forEach(tracer -> tracer.streamClosed(status));
    respond.run();
    logEntry.write(port.clientLog(), client(), status, memory.isLongLived());
    deadline.ifPresent(timer -> timer.cancel(false));
    port.remove(this);
    cancellation.ifPresent(CancellableContext::close);
    memory.close();
    callService(cancelled ? service::onCancel : service::onComplete);
  }

  protected final CallMemory memory() {
    return memory;
  }

  protected final boolean isStream() {
    return !getMethodDescriptor().getType().serverSendsOneMessage();
  }

  @Override
  public final boolean isCancelled() {
    return cancelled;
  }

  @Override
  public final MethodDescriptor<Message, Message> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }

  @Override
  public final Attributes getAttributes() {
    return client;
  }
}
