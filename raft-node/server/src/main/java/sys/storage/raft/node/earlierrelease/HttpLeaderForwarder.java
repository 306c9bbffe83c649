package sys.storage.raft.node.earlierrelease;

import io.javalin.http.Context;
import jakarta.servlet.ServletOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.node.api.RequestRelay;
import sys.storage.raft.node.http.RequestAuth;
import sys.storage.raft.node.http.RequestId;
import sys.storage.raft.node.http.RequestParser;
import sys.storage.raft.node.jetty.NodeHttpClient;
import sys.storage.raft.node.problem.ProblemException;
import sys.storage.raft.node.store.Store;

/** Forwards an HTTP request to the leader and relays the response. */
public final class HttpLeaderForwarder implements RequestRelay {

  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  /**
   * This much of the leader's response is read before anything is relayed. If the connection to the
   * leader breaks within that part, the client can still get a proper error. The response to a
   * write always fits within this size.
   */
  private static final int FIRST_BYTES = 16 << 10;

  private static final List<String> REQUEST_HEADERS =
      List.of(
          "Content-Type",
          "Accept",
          "If-Match",
          "If-None-Match",
          KvHeaders.CLIENT_ID,
          KvHeaders.SEQUENCE);
  private static final List<String> RESPONSE_HEADERS =
      List.of("Content-Type", "ETag", "Vary", "Retry-After", KvHeaders.INDEX, KvHeaders.REVISION);

  /**
   * The problem types after which a retry is safe and useful: the request had no effect, and
   * another node may soon accept it.
   */
  private static final Set<String> ASK_AGAIN =
      Set.of(Problem.NO_LEADER, Problem.BLANK_NODE, Problem.REMOVED_NODE);

  private static final String UNKNOWN_TO_URIS = "\"<>\\^`{|}[]#";

  private final String self;
  private final NodeHttpClient calls;
  private final Store store;

  public HttpLeaderForwarder(NodeHttpClient calls, Store store) {
    this.self = store.node().self().name();
    this.calls = calls;
    this.store = store;
  }

  @Override
  public boolean forward(Context ctx, URI leader, byte[] body, boolean changesState) {
    String query = ctx.queryString() == null ? "" : "?" + ctx.queryString();
    URI uri = URI.create(leader + strict(ctx.req().getRequestURI() + query));
    var headers = new HashMap<String, String>();
    headers.put(KvHeaders.FORWARDED, self);
    RequestId.known(ctx).ifPresent(id -> headers.put(RequestId.HEADER, id));
    for (String name : REQUEST_HEADERS) {
      RequestParser.listHeader(ctx, name).ifPresent(value -> headers.put(name, value));
    }
    RequestAuth.of(ctx).authorization(ctx).ifPresent(it -> headers.put("Authorization", it));
    try {
      NodeHttpClient.Answer answer = calls.send(ctx.method().name(), uri, headers, body, TIMEOUT);
      try (InputStream rest = answer.body()) {
        byte[] first = rest.readNBytes(FIRST_BYTES);
        if (asksElsewhere(answer.status(), first)) {
          return false;
        }
        if (changesState) {
          awaitExecuted(answer);
        }
        return passOn(ctx, answer, first, rest);
      }
    } catch (ConnectException e) {
      return false;
    } catch (IOException e) {
      return lost(changesState, leader);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return lost(changesState, leader);
    }
  }

  private void awaitExecuted(NodeHttpClient.Answer answer) {
    String index = answer.headers().get(KvHeaders.INDEX);
    if (index != null) {
      // The next read or watch on this member must see the write.
      var _ = store.executedHere(Long.parseLong(index), Store.WhenBehind.ANSWER).join();
    }
  }

  private static boolean asksElsewhere(int status, byte[] body) {
    if (status != 503) {
      return status == 421;
    }
    try {
      return ASK_AGAIN.contains(Json.read(body, Problem.class).type());
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean passOn(
      Context ctx, NodeHttpClient.Answer answer, byte[] first, InputStream rest) {
    for (String name : RESPONSE_HEADERS) {
      Optional.ofNullable(answer.headers().get(name)).ifPresent(value -> ctx.header(name, value));
    }
    ctx.status(answer.status());
    try {
      ServletOutputStream out = ctx.res().getOutputStream();
      out.write(first);
      rest.transferTo(out);
    } catch (IOException e) {
      // The client or the leader disconnected. Abort the connection, so that the client does not
      // mistake the partial response for a complete one.
      ServletContextRequest.getServletContextRequest(ctx.req()).getServletChannel().abort(e);
    }
    return true;
  }

  /**
   * Percent-encodes the characters that this server accepts but RFC 3986 does not allow, so that
   * the result parses as a {@link URI}.
   */
  private static String strict(String pathAndQuery) {
    var encoded = new StringBuilder(pathAndQuery.length());
    for (byte b : pathAndQuery.getBytes(StandardCharsets.UTF_8)) {
      if (b > ' ' && b < 0x7F && UNKNOWN_TO_URIS.indexOf(b) < 0) {
        encoded.append((char) b);
      } else {
        encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
      }
    }
    return encoded.toString();
  }

  private static boolean lost(boolean changesState, URI leader) {
    if (changesState) {
      throw ProblemException.outcomeUnknown(
          "the leader %s did not answer: the write may or may not have been applied"
              .formatted(leader));
    }
    return false;
  }
}
