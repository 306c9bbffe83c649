package sys.storage.raft.node.http;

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
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.node.http.PortPath.Trait;
import sys.storage.raft.node.member.Uncaught;

/**
 * Stands before all routes of a port, and keeps them from clients' slowness: a request goes on when
 * its body is there, and its thread is free when the answer is written, whenever that leaves.
 */
final class RequestGate extends Handler.Wrapper {

  /**
   * So many requests run on the port's own threads: on two busy cores that costs a fifth less than
   * virtual threads, whose scheduler wakes twice as many threads for each. The others wait on
   * virtual threads, which leave processors to the thread that answers the other members.
   */
  static final int PLATFORM_PLACES = 8 * Runtime.getRuntime().availableProcessors();

  private static final String PROBLEM = "application/problem+json";

  private final RequestMemory memory;
  private final ConnectionLimit connections;
  private final SpoolSpace space;
  private final DataRate rate;
  private final Semaphore platformPlaces = new Semaphore(PLATFORM_PLACES);
  private final AtomicInteger inHand = new AtomicInteger();

  RequestGate(RequestMemory memory, ConnectionLimit connections, SpoolSpace space, DataRate rate) {
    this.memory = memory;
    this.connections = connections;
    this.space = space;
    this.rate = rate;
  }

  /** Requests whose answers have not left yet. */
  int inHand() {
    return inHand.get();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Optional<String> refusal = connections.refusal(request.getConnectionMetaData().getConnection());
    if (refusal.isPresent()) {
      response.getHeaders().put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
      if (!isHealthCheck(request)) {
        refuse(refusal.get(), response, callback);
        return true;
      }
    }
    if (isWebSocket(request)) {
      return super.handle(request, response, callback);
    }
    new Exchange(request, response, callback).begin();
    return true;
  }

  /**
   * Other upgrades, such as to HTTP/2, which Java's client offers with each request, are passed
   * over.
   */
  private static boolean isWebSocket(Request request) {
    return request.getHeaders().contains(HttpHeader.UPGRADE, "websocket")
        && PortPath.has(String.valueOf(request.getHttpURI().getCanonicalPath()), Trait.WEB_SOCKET);
  }

  static boolean isHealthCheck(Request request) {
    return isHealthCheck(String.valueOf(request.getHttpURI().getPath())); // CONNECT has none.
  }

  /**
   * @param path as it came: routes go by that, and {@code /kv/../health} names a key
   */
  static boolean isHealthCheck(String path) {
    return PortPath.has(path, Trait.HEALTH_CHECK);
  }

  private static boolean stays(Request request) {
    return PortPath.has(String.valueOf(request.getHttpURI().getCanonicalPath()), Trait.STAYS);
  }

  /**
   * Runs what may wait for long.
   *
   * @param request that asked for it
   * @param threads of the port
   */
  void run(Request request, Runnable work, Executor threads) {
    if (isHealthCheck(request)) {
      threads.execute(work); // It never waits, and must not stand behind all that do.
    } else if (stays(request) || !platformPlaces.tryAcquire()) {
      Thread.ofVirtual().name("request").start(work);
    } else {
      threads.execute(
          () -> {
            try {
              work.run();
            } finally {
              platformPlaces.release();
            }
          });
    }
  }

  private static void refuse(String reason, Response response, Callback callback) {
    ProblemException refusal =
        ProblemException.retryLater(
            Problem.OVERLOADED, "Overloaded", reason + ": reuse them, or retry later");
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

    private final RequestMemory.Taken taken = memory.nothingTaken();
    private final ArrivingBody request;
    private final LeavingAnswer response;

    private Exchange(Request request, Response response, Callback callback) {
      this.request = new ArrivingBody(request, space, rate, this::handleVirtually);
      this.response =
          new LeavingAnswer(
              this.request,
              response,
              new Callback.Nested(callback) {
                @Override
                public void completed() {
                  inHand.decrementAndGet();
                }
              },
              space,
              rate,
              this::written);
      RequestMemory.note(this.request, taken);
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
        Uncaught.report(e);
        throw e;
      }
    }

    private void written() {
      request.forget();
      taken.giveBack();
    }
  }
}
