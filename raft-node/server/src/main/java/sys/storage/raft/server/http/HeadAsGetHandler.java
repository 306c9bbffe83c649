package sys.storage.raft.server.http;

import io.javalin.http.Context;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Presents HEAD requests to the routes as GET requests (RFC 9110, 9.3.2). Jetty's connection still
 * knows the real method and omits the response body. Without this handler, Javalin would answer
 * HEAD with 200 for every path that has a GET route, without running the route.
 */
public final class HeadAsGetHandler extends Handler.Wrapper {

  private static final String MARK = HeadAsGetHandler.class.getName();

  HeadAsGetHandler() {}

  /**
   * Returns whether the client sent HEAD. A route that streams an endless response must then stop
   * after the headers.
   */
  public static boolean isHead(Context ctx) {
    return ctx.req().getAttribute(MARK) != null;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (!HttpMethod.HEAD.is(request.getMethod())) {
      return super.handle(request, response, callback);
    }
    request.setAttribute(MARK, true);
    return super.handle(new AsGet(request), response, callback);
  }

  private static final class AsGet extends Request.Wrapper {

    AsGet(Request request) {
      super(request);
    }

    @Override
    public String getMethod() {
      return HttpMethod.GET.asString();
    }
  }
}
