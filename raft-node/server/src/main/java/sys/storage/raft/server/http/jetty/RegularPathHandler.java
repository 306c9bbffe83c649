package sys.storage.raft.server.http.jetty;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.server.http.RequestMemory;
import sys.storage.raft.server.process.limits.ProcessSizing;

/**
 * The regular path: runs a request's Javalin route on a thread that may block. The route writes to
 * a {@link SpooledResponse}, so a slow client does not keep that thread.
 */
final class RegularPathHandler extends Handler.Wrapper {

  /**
   * At most this many requests run on the port's platform threads at once. Platform threads are
   * preferred because, on two busy cores, a request costs a fifth less on them: the virtual thread
   * scheduler wakes twice as many threads per request. Requests beyond this limit run on virtual
   * threads, because more platform threads would take CPU time from the thread that answers other
   * members. Half of the port's budget of threads remains for reading and writing.
   */
  static final int PLATFORM_SLOTS =
      Math.min(
          8 * Runtime.getRuntime().availableProcessors(), ProcessSizing.threads().perPort() / 2);

  private final HttpPort.PortMemory memory;
  private final MinimumDataRateEnforcer rate;
  private final Executor threads;
  private final Semaphore platformSlots = new Semaphore(PLATFORM_SLOTS);

  /**
   * @param threads the port's thread pool, or a direct executor if this handler's callers may block
   */
  RegularPathHandler(HttpPort.PortMemory memory, MinimumDataRateEnforcer rate, Executor threads) {
    this.memory = memory;
    this.rate = rate;
    this.threads = threads;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    if (RequestTraits.isWebSocket(request)) {
      run(request, () -> Handlers.call(getHandler(), request, response, callback));
      return true;
    }
    Reservation taken = memory.account().newReservation(memory.bodies());
    RequestMemory.attach(request, taken);
    var body = Optional.ofNullable(Request.as(request, SpooledRequest.class));
    Runnable whenWritten =
        () -> {
          body.ifPresent(SpooledRequest::forget);
          taken.giveBack();
        };
    var spooled =
        new SpooledResponse(request, response, callback, memory.account(), rate, whenWritten);
    run(request, () -> Handlers.call(getHandler(), request, spooled, spooled));
    return true;
  }

  private void run(Request request, Runnable work) {
    if (RequestTraits.isHealthCheck(request)) {
      // A health check never blocks, and must not queue behind requests that do.
      threads.execute(work);
    } else if (RequestTraits.stays(request) || !platformSlots.tryAcquire()) {
      Thread.ofVirtual().name("request").start(work);
    } else {
      threads.execute(() -> {
        try {
          work.run();
        } finally {
          platformSlots.release();
        }
      });
    }
  }
}
