package sys.storage.raft.node.jetty;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.node.http.HttpRoute;
import sys.storage.raft.node.http.HttpRoute.Trait;
import sys.storage.raft.node.http.RequestMemory;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryPool;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.problem.ProblemException;

/**
 * Decides whether, when and on which thread a request reaches its route.
 *
 * <p>If a connection is over the quota of the port's {@link ConnectionLimiter}, this handler
 * refuses the request with 503 and closes the connection. A health check on such a connection is
 * still answered.
 *
 * <p>The handler also protects all routes from slow clients. A request reaches its route only after
 * its body has arrived. The request's thread is released as soon as the route has written the
 * response, even if sending the response takes longer.
 */
final class RequestIntakeHandler extends Handler.Wrapper {

  /**
   * At most this many requests run on the port's platform threads at once. Platform threads are
   * preferred because, on two busy cores, a request costs a fifth less on them: the virtual thread
   * scheduler wakes twice as many threads per request. Requests beyond this limit run on virtual
   * threads, because more platform threads would take CPU time from the thread that answers other
   * members.
   */
  static final int PLATFORM_SLOTS = 8 * Runtime.getRuntime().availableProcessors();

  private static final String PROBLEM = "application/problem+json";

  /** The heap that a request takes on the regular path: its objects, its thread and its buffers. */
  private static final int EXCHANGE_BYTES = 12 << 10;

  /** A response that waits for its client also holds TLS buffers. */
  private static final int TLS_EXCHANGE_BYTES = EXCHANGE_BYTES + (22 << 10);

  /** HTTP requests leave this much room for calls on the etcd port, which are much smaller. */
  private static final double EXCHANGE_FILL = 0.95;

  private final HttpPort.PortMemory memory;
  private final ConnectionLimiter connections;

  private final MinimumDataRateEnforcer rate;
  private final Semaphore platformSlots = new Semaphore(PLATFORM_SLOTS);
  private final AtomicInteger inHand = new AtomicInteger();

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

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Optional<String> refusal = connections.refusal(request.getConnectionMetaData().getConnection());
    if (refusal.isPresent()) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
      if (!isHealthCheck(request)) {
        refuse(refusal.get() + ": reuse them, or retry later", response, callback);
        return true;
      }
    }
    if (isWebSocket(request)) {
      return super.handle(request, response, callback);
    }
    Reservation charge = memory.account().newReservation(memory.exchanges());
    int bytes =
        request.getConnectionMetaData().getConnection().getEndPoint()
                instanceof SslConnection.SslEndPoint
            ? TLS_EXCHANGE_BYTES
            : EXCHANGE_BYTES;
    double fill = stays(request) ? MemoryAccount.LONG_LIVED_FILL : EXCHANGE_FILL;
    if (isHealthCheck(request) || charge.tryCharge(bytes, fill)) {
      new Exchange(request, response, callback, charge).begin();
    } else {
      MemoryPool full = memory.account().pool(memory.exchanges());
      refuse(String.valueOf(full.refusal().getMessage()), response, callback);
    }
    return true;
  }

  /**
   * Detects a WebSocket upgrade. Other upgrades do not count: Java's HTTP client, for example,
   * offers an upgrade to HTTP/2 with every request.
   */
  private static boolean isWebSocket(Request request) {
    return request.getHeaders().contains(HttpHeader.UPGRADE, "websocket")
        && HttpRoute.has(String.valueOf(request.getHttpURI().getCanonicalPath()), Trait.WEB_SOCKET);
  }

  static boolean isHealthCheck(Request request) {
    // The path is null in a CONNECT request.
    return isHealthCheck(String.valueOf(request.getHttpURI().getPath()));
  }

  /**
   * @param path the raw path, because routing uses the raw path too: {@code /kv/../health} names a
   *     key and is not a health check
   */
  private static boolean isHealthCheck(String path) {
    return HttpRoute.has(path, Trait.HEALTH_CHECK);
  }

  private static boolean stays(Request request) {
    return HttpRoute.has(String.valueOf(request.getHttpURI().getCanonicalPath()), Trait.STAYS);
  }

  /**
   * Runs work that may block for a long time.
   *
   * @param request the request that the work belongs to
   * @param threads the port's thread pool
   */
  void run(Request request, Runnable work, Executor threads) {
    if (isHealthCheck(request)) {
      // A health check never blocks, and must not queue behind requests that do.
      threads.execute(work);
    } else if (stays(request) || !platformSlots.tryAcquire()) {
      Thread.ofVirtual().name("request").start(work);
    } else {
      threads.execute(
          () -> {
            try {
              work.run();
            } finally {
              platformSlots.release();
            }
          });
    }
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

  /** One request and its answer. */
  private final class Exchange {

    private final Reservation taken = memory.account().newReservation(memory.bodies());
    private final SpooledRequest request;
    private final SpooledResponse response;

    private Exchange(Request request, Response response, Callback callback, Reservation charge) {
      this.request = new SpooledRequest(request, memory.account(), rate, this::handleVirtually);
      this.response =
          new SpooledResponse(
              this.request,
              response,
              new Callback.Nested(callback) {
                @Override
                public void completed() {
                  inHand.decrementAndGet();
                  charge.close();
                }
              },
              memory.account(),
              rate,
              this::written);
      RequestMemory.attach(this.request, taken);
    }

    private void begin() {
      inHand.incrementAndGet();
      HttpFields headers = request.getHeaders();
      if (headers.contains(HttpHeader.CONTENT_LENGTH)
          || headers.contains(HttpHeader.TRANSFER_ENCODING)) {
        if (headers.contains(HttpHeader.EXPECT, HttpHeaderValue.CONTINUE.asString())) {
          var unused = response.writeInterim(HttpStatus.CONTINUE_100, HttpFields.EMPTY);
        }
        if (!request.collect()) {
          return;
        }
      }
      if (getInvocationType() == InvocationType.NON_BLOCKING) {
        handle();
      } else {
        run(request, this::handle, Runnable::run);
      }
    }

    private void handleVirtually() {
      Thread.ofVirtual().name("request").start(this::handle);
    }

    private void handle() {
      try {
        if (!getHandler().handle(request, response, response)) {
          Response.writeError(request, response, response, HttpStatus.NOT_FOUND_404);
        }
      } catch (Exception e) {
        Response.writeError(request, response, response, e);
      } catch (Error e) {
        UncaughtErrors.report(e);
        throw e;
      }
    }

    private void written() {
      request.forget();
      taken.giveBack();
    }
  }
}
