package sys.storage.raft.node.http;

import io.javalin.http.Context;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Lets the GET routes answer HEAD requests (RFC 9110, 9.3.2). The connection knows the real method
 * and omits the content. By default, Javalin answers HEAD with 200 for every path that has a GET
 * route.
 */
public final class HeadRequests extends Handler.Wrapper {

  private static final String MARK = HeadRequests.class.getName();

  HeadRequests() {}

  /**
   * Returns whether the real method is HEAD. An endless response must then stop after its headers.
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
