package sys.storage.raft.server.http;

import io.javalin.http.Context;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one debug line per request, so that a request can be traced from member to member. */
public final class RequestLog {

  private static final Logger log = LoggerFactory.getLogger(RequestLog.class);

  /** The key of the request id in structured logs. */
  private static final String KEY = "request";

  private static final int MAX_SHOWN_CHARACTERS = 256;

  private RequestLog() {}

  public static boolean isOn() {
    return log.isDebugEnabled();
  }

  /** Adds the request id to the response if the client sent one or the request will be logged. */
  public static void begun(Context ctx) {
    if (isOn() || ctx.header(RequestId.HEADER) != null) {
      var _ = RequestId.of(ctx);
    }
  }

  /**
   * Logs the result of a request. Health checks are skipped, because kubelets send them every
   * second.
   */
  public static void answered(Context ctx, double millis) {
    if (isOn() && !HttpRoute.has(ctx.path(), HttpRoute.Trait.HEALTH_CHECK)) {
      answered(RequestId.of(ctx), describe(ctx), ctx.statusCode(), millis);
    }
  }

  /**
   * Logs the result of a request of any protocol.
   *
   * @param result the protocol's status code
   */
  public static void answered(String id, String request, Object result, double millis) {
    log.atDebug()
        .addKeyValue(KEY, id)
        .log("request {}: {} answered {} after {} ms", id, request, result, Math.round(millis));
  }

  /** Logs on the leader that another member forwards a request over the peer port. */
  public static void forwarded(String id) {
    if (RequestId.isValid(id)) {
      log.atDebug().addKeyValue(KEY, id).log("request {}: forwarded by another member", id);
    }
  }

  /** Logs a request that failed with an internal error. */
  static void failed(Context ctx, Exception fault) {
    String id = RequestId.of(ctx);
    log.atError()
        .addKeyValue(KEY, id)
        .setCause(fault)
        .log("request {}: {} failed", id, describe(ctx));
  }

  private static String describe(Context ctx) {
    return describe(ctx.method().toString(), ctx.req().getRequestURI());
  }

  /**
   * Describes a request for the log. Takes the raw path, because the decoded path could contain a
   * line break that would split the log line.
   */
  public static String describe(String method, String path) {
    return method + " " + path.substring(0, Math.min(path.length(), MAX_SHOWN_CHARACTERS));
  }
}
