package sys.storage.raft.server.http.jetty;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.server.http.ClientQuota;

/**
 * Decides whether and when a request reaches the fast path or its route.
 *
 * <p>If the port's {@link ClientQuota} has no room for the sender's connection, this handler
 * refuses the request with 503 and closes the connection. It still passes on a health check, and a
 * first login, after which the sender is known.
 *
 * <p>A request is passed on only after its body has arrived, so a slow client blocks no thread.
 */
final class RequestIntakeHandler extends Handler.Wrapper {

  private static final String PROBLEM = "application/problem+json";

  /** The heap that a request takes on the regular path: its objects, its thread and its buffers. */
  private static final int EXCHANGE_BYTES = 12 << 10;

  /** A response that waits for its client also holds TLS buffers. */
  private static final int TLS_EXCHANGE_BYTES = EXCHANGE_BYTES + (22 << 10);

  /** HTTP requests leave this much room for calls on the etcd port, which are much smaller. */
  private static final double EXCHANGE_FILL = 0.975;

  private final HttpPort.PortMemory memory;
  private final ConnectionLimiter connections;
  private final MinimumDataRateEnforcer rate;
  private final AtomicInteger inHand = new AtomicInteger();
  private volatile boolean closesConnections;

  RequestIntakeHandler(
      HttpPort.PortMemory memory, ConnectionLimiter connections, MinimumDataRateEnforcer rate) {
    this.memory = memory;
    this.connections = connections;
    this.rate = rate;
  }

  /** Returns the number of requests whose responses have not been fully sent. */
  int inHand() {
    return inHand.get();
  }

  /** Makes each further request the last one of its connection. */
  void closeConnections() {
    closesConnections = true;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Connection connection = request.getConnectionMetaData().getConnection();
    Optional<ClientQuota.Slot> slot = connections.slotOf(connection);
    if (slot.isEmpty()) {
      callback.failed(new EofException());
      return true;
    }
    boolean wasRefused = slot.get().isRefused();
    Optional<Holder> sender = memory.holders().of(request, slot.get().address());
    Optional<String> refusal = sender.flatMap(slot.get()::claim);
    if (slot.get().isRefused()) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
    } else if (wasRefused) {
      connection
          .getEndPoint()
          .setIdleTimeout(request.getConnectionMetaData().getConnector().getIdleTimeout());
    }
    if (refusal.isPresent() && !RequestTraits.isHealthCheck(request)) {
      refuse(refusal.get(), response, callback);
      return true;
    }
    if (RequestTraits.isWebSocket(request)) {
      connections.expectUpgrade(connection, slot.get().holder());
      passOn(request, response, callback);
      return true;
    }
    if (closesConnections) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
    }
    Reservation charge =
        memory
            .account()
            .pool(memory.exchanges())
            .newReservation(sender.orElse(slot.get().holder()));
    int bytes =
        connection.getEndPoint() instanceof SslConnection.SslEndPoint
            ? TLS_EXCHANGE_BYTES
            : EXCHANGE_BYTES;
    double fill = RequestTraits.stays(request) ? MemoryAccount.LONG_LIVED_FILL : EXCHANGE_FILL;
    if (RequestTraits.isHealthCheck(request) || charge.tryCharge(bytes, fill)) {
      admit(request, response, callback, charge);
    } else {
      refuse(String.valueOf(charge.refusal().getMessage()), response, callback);
    }
    return true;
  }

  private void admit(Request request, Response response, Callback callback, Reservation charge) {
    inHand.incrementAndGet();
    var answered = new Completion(callback, charge);
    HttpFields headers = request.getHeaders();
    if (!headers.contains(HttpHeader.CONTENT_LENGTH)
        && !headers.contains(HttpHeader.TRANSFER_ENCODING)) {
      passOn(request, response, answered);
      return;
    }
    if (headers.contains(HttpHeader.EXPECT, HttpHeaderValue.CONTINUE.asString())) {
      var _ = response.writeInterim(HttpStatus.CONTINUE_100, HttpFields.EMPTY);
    }
    var body =
        new SpooledRequest(
            request,
            memory.account(),
            rate,
            whole ->
                Thread.ofVirtual().name("request").start(() -> passOn(whole, response, answered)));
    answered.body = Optional.of(body);
    if (body.collect()) {
      passOn(body, response, answered);
    }
  }

  private void passOn(Request request, Response response, Callback callback) {
    Handlers.call(getHandler(), request, response, callback);
  }

  private static void refuse(String reason, Response response, Callback callback) {
    ProblemException refusal =
        ProblemException.retryLater(Problem.OVERLOADED, "Overloaded", reason);
    refusal.headers().forEach(response.getHeaders()::put);
    response.setStatus(refusal.problem().status());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, PROBLEM);
    try {
      response.write(
          true, ByteBuffer.wrap(Json.MAPPER.writeValueAsBytes(refusal.problem())), callback);
    } catch (JsonProcessingException e) {
      callback.failed(e);
    }
  }

  /** Frees what a request holds, once its response has been sent or has failed. */
  private final class Completion extends Callback.Nested {

    private final Reservation charge;
    private Optional<SpooledRequest> body = Optional.empty();

    private Completion(Callback callback, Reservation charge) {
      super(callback);
      this.charge = charge;
    }

    @Override
    public void completed() {
      body.ifPresent(SpooledRequest::forget);
      charge.close();
      inHand.decrementAndGet();
    }
  }
}
