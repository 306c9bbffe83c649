package sys.storage.raft.server.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.javalin.http.Context;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;

/** Reads request bodies, and rejects invalid ones with a descriptive error. */
public final class RequestBodyReader {

  public static final String JSON = "application/json";
  public static final String BYTES = "application/octet-stream";

  /**
   * A JSON request reserves this multiple of its body size, because the body is in memory as bytes,
   * as text and as parsed objects.
   */
  private static final int PARSED_COPIES = 3;

  private static final long MAX_DISCARDED_BYTES = 64 << 20;

  private static final String PLAIN = "identity";

  private RequestBodyReader() {}

  /** The media type of the request without its parameters, in lower case; empty when absent. */
  public static String mediaType(Context ctx) {
    String header = Optional.ofNullable(ctx.contentType()).orElse("");
    int semicolon = header.indexOf(';');
    return (semicolon < 0 ? header : header.substring(0, semicolon))
        .strip()
        .toLowerCase(Locale.ROOT);
  }

  /**
   * @throws ProblemException 413 if the body is longer than {@code maxBytes}, 415 if it is
   *     compressed, 400 if it is incomplete
   * @throws MemoryExhaustedException if the wait for memory takes too long
   */
  public static byte[] read(Context ctx, int maxBytes) {
    String encoding = Optional.ofNullable(ctx.header("Content-Encoding")).orElse(PLAIN);
    if (!encoding.strip().equalsIgnoreCase(PLAIN)) {
      throw ProblemException.unsupportedMediaType(
          "Content-Encoding is '%s', which is not supported: send the body uncompressed"
              .formatted(encoding));
    }
    long declared = ctx.req().getContentLengthLong();
    try {
      InputStream in = ctx.bodyInputStream();
      if (declared > maxBytes) {
        // Discard the body before rejecting it. The client may not read the response until it has
        // sent the whole body, and may want to reuse the connection.
        in.skipNBytes(Math.min(declared, MAX_DISCARDED_BYTES));
        throw tooLarge(maxBytes);
      }
      int length = declared < 0 ? maxBytes : (int) declared;
      RequestMemory.of(ctx).take(mediaType(ctx).equals(BYTES) ? length : length * PARSED_COPIES);
      if (declared >= 0) {
        var body = new byte[length];
        new DataInputStream(in).readFully(body);
        return body;
      }
      byte[] body = in.readNBytes(maxBytes + 1);
      if (body.length > maxBytes) {
        throw tooLarge(maxBytes);
      }
      return body;
    } catch (IOException e) {
      // This is the client's fault: it disconnected, timed out or sent an incomplete chunk.
      throw ProblemException.badRequest("the body is incomplete: send the whole body");
    }
  }

  private static ProblemException tooLarge(int maxBytes) {
    return ProblemException.tooLarge(
        "the body is longer than %d bytes, the limit of this call: split it into several calls"
            .formatted(maxBytes));
  }

  /**
   * @throws ProblemException 415 if the body is not declared as JSON, 400 if it does not match
   *     {@code type}
   */
  public static <T> T json(Context ctx, int maxBytes, Class<T> type) {
    requireJson(ctx);
    return parse(read(ctx, maxBytes), type);
  }

  /**
   * @throws ProblemException 415 when the body is not declared as JSON
   */
  public static void requireJson(Context ctx) {
    String mediaType = mediaType(ctx);
    if (!mediaType.equals(JSON)) {
      throw ProblemException.unsupportedMediaType(
          "Content-Type is '%s', but this call requires %s".formatted(mediaType, JSON));
    }
  }

  /**
   * @throws ProblemException 400 if the bytes are not JSON that matches {@code type}
   */
  public static <T> T parse(byte[] body, Class<T> type) {
    JsonParseErrorFormatter.requireUtf8(body);
    try {
      T value = Json.MAPPER.readValue(body, type);
      if (value == null) {
        throw ProblemException.badRequest("the body is null, a JSON object is expected");
      }
      return value;
    } catch (JsonProcessingException e) {
      throw ProblemException.badRequest(JsonParseErrorFormatter.describe(e));
    } catch (IOException e) {
      throw ProblemException.badRequest("the body is not valid UTF-8 text: " + e.getMessage());
    }
  }
}
