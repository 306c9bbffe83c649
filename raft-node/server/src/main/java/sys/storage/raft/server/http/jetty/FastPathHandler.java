package sys.storage.raft.server.http.jetty;

import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The fast path: handles common requests directly on Jetty's selector thread, without a thread
 * handoff or a route lookup. All other requests go on to the {@link RegularPathHandler}.
 */
public abstract class FastPathHandler extends Handler.Wrapper {

  /**
   * A response body on the fast path is not spooled, so a slow client keeps all of it in memory.
   */
  public static final int MAX_RESPONSE_BYTES = SpooledResponse.PART_BYTES;

  private Executor answers =
      _ -> {
        throw new RejectedExecutionException("the port is not open");
      };

  /** Sets the executor that writes responses. Call this before the port opens. */
  final void answerOn(SelectorExecutor thread) {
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

  @Override
  public final boolean handle(Request request, Response response, Callback callback) {
    if (!take(request, response, callback)) {
      goOn(request, response, callback);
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
    Handlers.call(getHandler(), request, response, callback);
  }

  /** Answers a request that hit an internal error. After an {@link Error}, the node exits. */
  protected static void crashed(
      Request request, Response response, Callback callback, Throwable fault) {
    Handlers.fail(request, response, callback, fault);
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
