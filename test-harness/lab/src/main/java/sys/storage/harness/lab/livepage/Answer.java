package sys.storage.harness.lab.livepage;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/**
 * An HTTP response to the page.
 *
 * @param type the media type
 * @param body closed once it has been sent, or when the browser disconnects
 * @param bytes the length of the body; empty for an endless body, which is streamed
 */
record Answer(int status, String type, InputStream body, OptionalLong bytes) {

  static final int OK = 200;
  static final int BAD_REQUEST = 400;
  static final int NOT_FOUND = 404;
  static final int CONFLICT = 409;
  static final int TOO_LARGE = 413;
  static final int FAILED = 500;
  static final int UNAVAILABLE = 503;

  static Answer of(int status, String type, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return new Answer(
        status,
        type + "; charset=utf-8",
        new ByteArrayInputStream(bytes),
        OptionalLong.of(bytes.length));
  }

  /** Returns a plain-text message for the user. */
  static Answer text(int status, String text) {
    return of(status, "text/plain", text + "\n");
  }

  /** Server-sent events. */
  static Answer events(InputStream events) {
    return new Answer(OK, "text/event-stream", events, OptionalLong.empty());
  }
}
