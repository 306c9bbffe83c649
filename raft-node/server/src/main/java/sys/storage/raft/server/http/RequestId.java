package sys.storage.raft.server.http;

import io.javalin.http.Context;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The id of a request in log lines and responses. The id stays the same on every member that
 * handles the request. A client or a proxy may choose it. Otherwise the first member that needs an
 * id generates one.
 */
public final class RequestId {

  public static final String HEADER = "X-Request-Id";

  private static final int MAX_CHARACTERS = 128;
  private static final String ATTRIBUTE = RequestId.class.getName();

  private RequestId() {}

  /** Returns the request's id if one has been assigned. */
  public static Optional<String> known(Context ctx) {
    return Optional.ofNullable(ctx.attribute(ATTRIBUTE));
  }

  /**
   * Returns the request's id and adds it to the response. Generates an id if the client sent no
   * valid one.
   */
  public static String of(Context ctx) {
    return known(ctx)
        .orElseGet(() -> {
          String id =
              Optional.ofNullable(ctx.header(HEADER))
                  .filter(RequestId::isValid)
                  .orElseGet(RequestId::draw);
          ctx.attribute(ATTRIBUTE, id);
          ctx.header(HEADER, id);
          return id;
        });
  }

  /**
   * Returns whether an id is safe to log unescaped: 1 to 128 ASCII characters, without spaces or
   * quotes.
   */
  public static boolean isValid(String id) {
    return !id.isEmpty()
        && id.length() <= MAX_CHARACTERS
        && id.chars().allMatch(c -> c > ' ' && c < 0x7F && c != '"' && c != '\'' && c != '\\');
  }

  public static String draw() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }
}
