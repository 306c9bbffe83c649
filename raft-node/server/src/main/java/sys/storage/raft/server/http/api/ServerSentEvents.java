package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Writes server-sent events in the format that browsers read. */
final class ServerSentEvents {

  /** The default event name. */
  static final String MESSAGE = "message";

  private static final byte[] NOTHING = ":\n\n".getBytes(StandardCharsets.UTF_8);

  private ServerSentEvents() {}

  /**
   * Sends the response headers and an empty comment line, so that the client knows that the stream
   * is open.
   */
  static OutputStream begin(Context ctx) throws IOException {
    ctx.res().setContentType("text/event-stream");
    ctx.res().setCharacterEncoding("UTF-8");
    ctx.res().setHeader("Cache-Control", "no-cache, no-store");
    // Without this header, nginx would hold events back until its buffer is full.
    ctx.res().setHeader("X-Accel-Buffering", "no");
    OutputStream out = ctx.res().getOutputStream();
    out.write(NOTHING);
    ctx.res().flushBuffer();
    return out;
  }

  /** Writes an empty comment line, which clients ignore, to keep the connection alive. */
  static void writeNothing(OutputStream out) throws IOException {
    out.write(NOTHING);
  }

  static void write(OutputStream out, String name, Optional<Long> id, Object data)
      throws IOException {
    String head =
        (name.equals(MESSAGE) ? "" : "event: " + name + "\n")
            + id.map(number -> "id: " + number + "\n").orElse("");
    out.write((head + "data: ").getBytes(StandardCharsets.UTF_8));
    KvResponseWriter.write(out, data);
    out.write("\n\n".getBytes(StandardCharsets.UTF_8));
  }
}
