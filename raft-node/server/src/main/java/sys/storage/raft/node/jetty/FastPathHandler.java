package sys.storage.raft.node.jetty;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.node.member.UncaughtErrors;

/**
 * The fast path: handles common requests directly on Jetty's selector thread, without a thread
 * handoff or a route lookup. All other requests take the regular path, which runs the Javalin
 * routes on another thread.
 */
public abstract class FastPathHandler extends Handler.Wrapper {

  private final AtomicInteger inHand = new AtomicInteger();

  private Optional<RequestIntakeHandler> gate = Optional.empty();

  private Executor answers =
      _ -> {
        throw new RejectedExecutionException("the port is not open");
      };

  /**
   * Connects this handler to its port. Call this before the port opens.
   *
   * @param gate chooses the threads for the regular path, where requests may block
   * @param thread the executor that writes the fast path's responses
   */
  final void standBehind(RequestIntakeHandler gate, SelectorExecutor thread) {
    this.gate = Optional.of(gate);
    this.answers = thread;
  }

  /** Returns the executor that writes responses. Its tasks must not block. */
  public final Executor answers() {
    return answers;
  }

  /** Tells Jetty that this handler never blocks. */
  @Override
  public final InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }

  /** Returns the number of requests that were accepted and are not answered yet. */
  final int inHand() {
    return inHand.get();
  }

  @Override
  public final boolean handle(Request request, Response response, Callback callback) {
    var answered =
        new Callback.Nested(callback) {
          @Override
          public void completed() {
            inHand.decrementAndGet();
          }
        };
    inHand.incrementAndGet();
    try {
      if (!take(request, response, answered)) {
        goOn(request, response, answered);
      }
    } catch (RuntimeException | Error e) {
      crashed(request, response, answered, e);
    }
    return true;
  }

  /**
   * Handles a request on the fast path if possible. Must not block.
   *
   * @return false if the request must take the regular path; in that case, this method must not
   *     have consumed any of the body
   */
  protected abstract boolean take(Request request, Response response, Callback callback);

  /** Passes a request to the regular path, even if {@link #take} has accepted it. */
  protected final void goOn(Request request, Response response, Callback callback) {
    gate.orElseThrow()
        .run(
            request,
            () -> {
              try {
                if (!getHandler().handle(request, response, callback)) {
                  Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
                }
              } catch (Exception | Error e) {
                crashed(request, response, callback, e);
              }
            },
            getServer().getThreadPool());
  }

  /** Answers a request that hit an internal error. After an {@link Error}, the node exits. */
  protected static void crashed(
      Request request, Response response, Callback callback, Throwable fault) {
    UncaughtErrors.report(fault);
    Response.writeError(request, response, callback, fault);
  }

  /**
   * Wraps a partly read request, so that its body can be read again from the start.
   *
   * @param read the bytes read so far
   * @param whole whether those bytes are the entire body
   */
  protected static Request again(Request request, ByteBuffer read, boolean whole) {
    return new Request.Wrapper(request) {
      private boolean repeated;

      @Override
      public Content.Chunk read() {
        if (!repeated) {
          repeated = true;
          return Content.Chunk.from(read, whole);
        }
        return whole ? Content.Chunk.EOF : super.read();
      }
    };
  }
}
