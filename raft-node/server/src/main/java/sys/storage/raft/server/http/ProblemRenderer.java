package sys.storage.raft.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;

/**
 * Turns every failure of a request into {@code application/problem+json} (RFC 9457).
 *
 * <p>The format of the problem type depends on the {@code Accept} header. Browsers, curl and most
 * libraries send that header, and get the type as a URI. Clients of the first release do not send
 * it, and get the bare type name that they expect.
 */
public final class ProblemRenderer {

  private static final Logger log = LoggerFactory.getLogger(ProblemRenderer.class);
  public static final String MEDIA_TYPE = "application/problem+json";

  /**
   * The error message for a path that Jetty cannot parse. It lists the possible causes, because
   * Jetty gives no reason.
   */
  private static final String UNREADABLE =
      "the path cannot be read: each '%' needs two hex digits, '%00' is refused since no key holds"
          + " U+0000, and '..' must not lead above the root";

  /** Jetty's message for a character that is not allowed in a path. */
  private static final String ILLEGAL = "Illegal Path Character";

  private static final String UNENCODED =
      "the path has a character that must be percent-encoded, such as %7B for '{', %7C for '|' and"
          + " %22 for '\"'";

  private ProblemRenderer() {}

  /**
   * Installs the error handlers of a port.
   *
   * @param maxHeadBytes the port's limit for a request head, which an error message quotes
   */
  public static void install(JavalinConfig config, int maxHeadBytes) {
    config.routes.exception(ProblemException.class, ProblemRenderer::refused);
    config.routes.exception(
        MemoryExhaustedException.class,
        (e, ctx) ->
            refused(
                ProblemException.retryLater(
                    Problem.OVERLOADED, "Overloaded", String.valueOf(e.getMessage())),
                ctx));
    config.routes.exception(HttpResponseException.class, ProblemRenderer::refusedByServer);
    config.routes.exception(Exception.class, ProblemRenderer::failed);
    config.jetty.modifyServer(server -> {
      server.setErrorHandler(new JettyErrors(maxHeadBytes));
      server.insertHandler(new HeadAsGetHandler());
    });
  }

  private static void refused(ProblemException e, Context ctx) {
    e.headers().forEach(ctx::header);
    write(ctx, ClientCertificates.isSecure(ctx) ? sentOnByTls(e.problem()) : e.problem());
  }

  /**
   * Changes the leader's address in a problem to {@code https}, so that a client that uses TLS does
   * not switch to plain text when it reconnects.
   */
  private static Problem sentOnByTls(Problem problem) {
    return problem
        .leader()
        .map(leader -> {
          String secure = leader.replaceFirst("^http:", "https:");
          return new Problem(
              problem.type(),
              problem.title(),
              problem.status(),
              problem.detail().replace(leader, secure),
              Optional.of(secure),
              problem.configuration());
        })
        .orElse(problem);
  }

  /** Renders the errors that Javalin raises itself: unknown paths and wrong methods. */
  private static void refusedByServer(HttpResponseException e, Context ctx) {
    String path = ctx.path();
    switch (e.getStatus()) {
      case 404 ->
          write(
              ctx,
              ProblemException.notFound(
                      "there is nothing at %s %s%s"
                          .formatted(
                              ctx.method(),
                              path,
                              path.startsWith("//")
                                  ? ": it begins with two slashes. Does the base URL end with a slash?"
                                  : ""))
                  .problem());
      case 405 -> {
        String allowed = allowed(e);
        ctx.header("Allow", allowed);
        if (ctx.method().name().equals("OPTIONS")) {
          ctx.status(HttpStatus.NO_CONTENT_204);
        } else {
          write(
              ctx,
              problem(
                  Problem.METHOD_NOT_ALLOWED,
                  405,
                  "%s does not allow %s, only %s".formatted(path, ctx.method(), allowed)));
        }
      }
      default ->
          write(
              ctx,
              problem(
                  Problem.BAD_REQUEST,
                  e.getStatus(),
                  Optional.ofNullable(e.getMessage()).orElse("refused")));
    }
  }

  /**
   * Lists the allowed methods for the {@code Allow} header. Javalin reports them as the only entry
   * in the exception's details. The entry's key is different for requests from browsers, so this
   * method ignores the key.
   */
  private static String allowed(HttpResponseException e) {
    var methods = new TreeSet<String>();
    for (String listed : e.getDetails().values()) {
      methods.addAll(List.of(listed.toUpperCase(Locale.ROOT).split("[^A-Z]+")));
    }
    if (methods.contains("GET")) {
      methods.add("HEAD");
    }
    methods.add("OPTIONS");
    return String.join(", ", methods);
  }

  private static void failed(Exception e, Context ctx) {
    if (e.getCause() instanceof EofException) {
      // The client disconnected during the WebSocket upgrade.
      log.debug(
          "{} {} ended because the client disconnected: {}",
          ctx.method(),
          ctx.path(),
          e.toString());
      return;
    }
    UncaughtErrors.report(e);
    RequestLog.failed(ctx, e);
    write(
        ctx,
        problem(
            Problem.INTERNAL,
            500,
            "the member failed to handle the request; see its log. Whether the request took effect is"
                + " not known"));
  }

  private static void write(Context ctx, Problem problem) {
    ctx.status(problem.status())
        .contentType(MEDIA_TYPE)
        .result(bytes(problem, ctx.header("Accept") != null));
  }

  private static Problem problem(String type, int status, String detail) {
    return new Problem(
        type, HttpStatus.getMessage(status), status, detail, Optional.empty(), Optional.empty());
  }

  /**
   * Writes a problem as JSON.
   *
   * @param typeAsUri whether to write the type as a URI instead of a bare name; pass true if the
   *     request has an {@code Accept} header
   */
  public static byte[] bytes(Problem problem, boolean typeAsUri) {
    ObjectNode json = Json.MAPPER.valueToTree(problem);
    if (typeAsUri) {
      json.put("type", problem.typeUri());
    }
    // The detail may quote text from the request that contains an unpaired surrogate, which JSON
    // cannot carry. The round trip through UTF-8 replaces such characters.
    json.put("detail", new String(problem.detail().getBytes(UTF_8), UTF_8));
    try {
      return Json.MAPPER.writeValueAsBytes(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write " + problem + " as JSON", e);
    }
  }

  /**
   * Renders the errors that Jetty raises before routing: malformed request lines, headers and
   * encodings.
   */
  private static final class JettyErrors extends ErrorHandler {

    private final int maxHeadBytes;

    private JettyErrors(int maxHeadBytes) {
      this.maxHeadBytes = maxHeadBytes;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      int status = response.getStatus();
      Object message = request.getAttribute(ErrorHandler.ERROR_MESSAGE);
      String said = message == null ? HttpStatus.getMessage(400) : message.toString();
      if (said.equals(HttpStatus.getMessage(400))) {
        said = UNREADABLE;
      } else if (said.contains(ILLEGAL)) {
        said = UNENCODED;
      }
      Problem problem =
          switch (status) {
            case HttpStatus.URI_TOO_LONG_414, HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431 ->
                ProblemException.tooLarge(
                        "the path and headers exceed the limit of %d bytes".formatted(maxHeadBytes))
                    .problem();
            default ->
                problem(status >= 500 ? Problem.INTERNAL : Problem.BAD_REQUEST, status, said);
          };
      response.setStatus(problem.status());
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, MEDIA_TYPE);
      boolean typeAsUri = request.getHeaders().contains(HttpHeader.ACCEPT);
      response.write(true, ByteBuffer.wrap(bytes(problem, typeAsUri)), callback);
      return true;
    }
  }
}
