package sys.storage.raft.server.http.jetty;

import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import sys.storage.raft.engine.member.UncaughtErrors;

/**
 * Calls handlers so that every request gets a response. Jetty cannot do that for a request that has
 * moved to another thread, and would not complete the callback that frees the request's memory.
 */
final class Handlers {

  private Handlers() {}

  static void call(Handler handler, Request request, Response response, Callback callback) {
    try {
      if (!handler.handle(request, response, callback)) {
        Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
      }
    } catch (Exception | Error e) {
      fail(request, response, callback, e);
    }
  }

  /** Answers a request that hit an internal error. After an {@link Error}, the member exits. */
  static void fail(Request request, Response response, Callback callback, Throwable fault) {
    UncaughtErrors.report(fault);
    Response.writeError(request, response, callback, fault);
  }
}
