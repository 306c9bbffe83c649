package sys.storage.raft.server.http.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.OutputStream;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.server.http.RequestBodyReader;

/** Writes responses. Each response states the log index and the store revision that it reflects. */
final class KvResponseWriter {

  private static final ObjectWriter PART =
      Json.MAPPER
          .writer()
          .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
          .without(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
          .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

  private KvResponseWriter() {}

  static void json(Context ctx, Object value) {
    try {
      ctx.contentType(RequestBodyReader.JSON).result(Json.MAPPER.writeValueAsBytes(value));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write an answer as JSON", e);
    }
  }

  /** Streams the JSON to the client during serialization, because the response may be large. */
  static void json(Context ctx, KeyValueJson answer) {
    ctx.contentType(RequestBodyReader.JSON);
    try {
      write(ctx.res().getOutputStream(), answer);
    } catch (IOException e) {
      // The client has disconnected, so there is nobody to report the error to.
    }
  }

  /** Writes a value as JSON, without closing or flushing the stream. */
  static void write(OutputStream out, Object value) throws IOException {
    PART.writeValue(out, value);
  }

  static void position(Context ctx, long index, long revision) {
    ctx.header(KvHeaders.INDEX, Long.toString(index));
    ctx.header(KvHeaders.REVISION, Long.toString(revision));
  }
}
