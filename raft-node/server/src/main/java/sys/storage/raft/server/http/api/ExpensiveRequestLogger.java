package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.NanoTime;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest.Keys;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.clientlog.RequestCost;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestParser;

/** Passes slow and large requests for keys to the {@link ClientLog}, once they are answered. */
final class ExpensiveRequestLogger implements RequestLog {

  private static final String KEYS = ExpensiveRequestLogger.class.getName() + ".keys";

  private static final Set<String> PATHS =
      Set.of(HttpRoute.KEYS.path(), HttpRoute.OPERATE_DATA.path(), HttpRoute.GET_ALL_DATA.path());

  /** Any other parameter could hold a value or a password that a client has sent by mistake. */
  private static final Pattern SHOWN_PARAMETER = Pattern.compile("(prefix|after|limit)=.*");

  private record BodyKeys(List<Keys> first) {}

  private final ClientLog log;

  ExpensiveRequestLogger(ClientLog log) {
    this.log = log;
  }

  /** Records the keys of a request that has them in its body. */
  static void noteKeys(Context ctx, Stream<String> keys) {
    List<Keys> first =
        keys.limit(AnsweredRequest.MAX_KEYS).map(key -> Keys.of(key.getBytes(UTF_8))).toList();
    ctx.attribute(KEYS, new BodyKeys(first));
  }

  @Override
  public void log(Request request, Response response) {
    if (log.requests().isCounting() && isForKeys(String.valueOf(request.getHttpURI().getPath()))) {
      log.requests()
          .add(
              request.getConnectionMetaData().getRemoteSocketAddress(),
              Objects.toString(request.getAttribute(ClientLog.USER), ""));
    }
    var cost =
        new RequestCost(
            NanoTime.since(request.getHeadersNanoTime()),
            Request.getContentBytesRead(request),
            Response.getContentBytesWritten(response));
    if (cost.isSlowOrLarge() && isForKeys(String.valueOf(request.getHttpURI().getPath()))) {
      log.expensive(
          request.getConnectionMetaData().getRemoteSocketAddress(),
          cost,
          () -> describe(request, response));
    }
  }

  private static boolean isForKeys(String path) {
    return path.startsWith(RequestParser.KEY_PATH) || PATHS.contains(path);
  }

  private static AnsweredRequest describe(Request request, Response response) {
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    Stream.of(Objects.toString(request.getHttpURI().getQuery(), "").split("&"))
        .filter(SHOWN_PARAMETER.asMatchPredicate())
        .forEach(query::add);
    return new AnsweredRequest(
        Objects.toString(request.getAttribute(ClientLog.USER), ""),
        request.getMethod() + " " + request.getHttpURI().getPath() + query,
        request.getAttribute(KEYS) instanceof BodyKeys(List<Keys> first) ? first : List.of(),
        Integer.toString(response.getStatus()));
  }
}
