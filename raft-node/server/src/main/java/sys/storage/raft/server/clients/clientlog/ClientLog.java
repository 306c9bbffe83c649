package sys.storage.raft.server.clients.clientlog;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Writes a member's warnings about its clients. Each kind of warning has its own rate limit. The
 * requests that a large request slows down therefore cannot hide the large one. Thread-safe.
 */
public final class ClientLog {

  /** The attribute of an HTTP request that holds the name of its authenticated user. */
  public static final String USER = ClientLog.class.getName() + ".user";

  private static final int MAX_SHOWN_BYTES = 200;

  private record Kind(String title, LineLimiter limiter) {}

  private final Logger log;
  private final Kind slow;
  private final Kind large;
  private final Kind refused;
  private final Kind failedLogin;
  private final RequestCounts requests;

  public ClientLog() {
    this(System::nanoTime);
  }

  /** Returns a log for requests that come from no real client. */
  public static ClientLog silent() {
    return new ClientLog(System::nanoTime, NOPLogger.NOP_LOGGER);
  }

  ClientLog(LongSupplier clock) {
    this(clock, LoggerFactory.getLogger(ClientLog.class));
  }

  private ClientLog(LongSupplier clock, Logger log) {
    this.log = log;
    slow = new Kind("slow request", new LineLimiter(clock));
    large = new Kind("large request", new LineLimiter(clock));
    refused = new Kind("refused request", new LineLimiter(clock));
    requests = new RequestCounts(clock);
    failedLogin = new Kind("failed login", new LineLimiter(clock));
  }

  public RequestCounts requests() {
    return requests;
  }

  /**
   * Logs a request that {@linkplain RequestCost#isSlowOrLarge is slow or large}.
   *
   * @param request called only if the rate limit admits the line
   */
  public void expensive(SocketAddress client, RequestCost cost, Supplier<AnsweredRequest> request) {
    write(cost.isLarge() ? large : slow, client, () -> fields(request.get()) + " " + fields(cost));
  }

  /** Logs a request that one of the member's limits has refused. */
  public void refused(SocketAddress client, String reason, Supplier<AnsweredRequest> request) {
    write(refused, client, () -> fields(request.get()) + " reason=" + quoted(reason));
  }

  /**
   * Logs a login that has failed.
   *
   * @param user the name that the client sent
   */
  public void failedLogin(SocketAddress client, String user, String reason) {
    write(failedLogin, client, () -> "user=" + quoted(user) + " reason=" + quoted(reason));
  }

  private void write(Kind kind, SocketAddress client, Supplier<String> fields) {
    String host = "unknown";
    String port = "";
    if (client instanceof InetSocketAddress address && !address.isUnresolved()) {
      host = InetAddresses.toUriString(address.getAddress());
      port = ":" + address.getPort();
    }
    OptionalLong omitted = kind.limiter().admit(host);
    if (omitted.isPresent()) {
      String end = omitted.getAsLong() == 0 ? "" : " omitted_lines=" + omitted.getAsLong();
      log.warn("{}: client={}{} {}{}", kind.title(), host, port, fields.get(), end);
    }
  }

  private static String fields(RequestCost cost) {
    return "request_bytes=%d response_bytes=%d millis=%d"
        .formatted(
            cost.requestBytes(), cost.responseBytes(), TimeUnit.NANOSECONDS.toMillis(cost.nanos()));
  }

  private static String fields(AnsweredRequest request) {
    var keys = new StringJoiner(",", " keys=", "").setEmptyValue("");
    for (AnsweredRequest.Keys range : request.keys()) {
      keys.add(quoted(range.key()) + (range.end().isEmpty() ? "" : ".." + quoted(range.end())));
    }
    return "user=%s request=%s%s result=%s"
        .formatted(quoted(request.user()), quoted(request.operation()), keys, request.result());
  }

  private static String quoted(String text) {
    return quoted(ByteString.copyFromUtf8(text));
  }

  /** Returns printable ASCII, so that a client's text can end neither its field nor its line. */
  private static String quoted(ByteString text) {
    int shown = Math.min(text.size(), MAX_SHOWN_BYTES);
    return '"'
        + TextFormat.escapeBytes(text.substring(0, shown))
        + (shown < text.size() ? "...\"" : "\"");
  }
}
