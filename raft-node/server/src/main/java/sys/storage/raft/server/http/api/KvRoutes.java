package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.OperationResult;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestParser;

/** Serves {@code /kv/{key}}, which reads, writes or deletes one key. */
final class KvRoutes {

  /**
   * The size limit for the body of a write. It allows twice the largest value, because JSON
   * encoding makes a value longer. A JSON escape can take six characters for one byte, so a value
   * with many escapes may still not fit and should be sent as raw bytes.
   */
  static final int MAX_JSON_VALUE_BYTES = 2 * Value.MAX_BYTES_FOR_ALL + 1024;

  /** The content type that {@code curl -d} sends by default. Such a body is parsed as JSON. */
  static final String CURL_DEFAULT = "application/x-www-form-urlencoded";

  private static final byte[] NO_BODY = new byte[0];

  private final LeaderRouter router;

  KvRoutes(LeaderRouter router) {
    this.router = router;
  }

  /** Body of a write. */
  record PutBody(Optional<String> value, Optional<String> valueBase64) {}

  void addTo(RoutesConfig routes) {
    String path = HttpRoute.KEY.path();
    routes.put(path, this::put);
    routes.post(path, this::put);
    routes.get(path, this::get);
    routes.delete(path, this::delete);
    // The routes above do not match an empty key, because a path parameter cannot be empty. The
    // routes below answer such a request with an error that says the key is empty.
    routes.get(HttpRoute.NO_KEY.path(), RequestParser::pathKey);
    routes.put(HttpRoute.NO_KEY.path(), RequestParser::pathKey);
    routes.post(HttpRoute.NO_KEY.path(), RequestParser::pathKey);
    routes.delete(HttpRoute.NO_KEY.path(), RequestParser::pathKey);
  }

  private void put(Context ctx) {
    RequestParser.checkParameters(ctx);
    Key key = RequestParser.pathKey(ctx);
    byte[] body = RequestBodyReader.read(ctx, MAX_JSON_VALUE_BYTES);
    Value value = value(ctx, body);
    List<Operation> operations = List.of(new Operation.Put(key, value));
    var preconditions = Preconditions.of(ctx);
    router.route(
        ctx,
        true,
        () ->
            WriteExecutor.execute(
                ctx,
                router.blockingStore(),
                preconditions.ofWrite(key, () -> router.freshKeys(ctx, false).revisionOf(key)),
                operations,
                done ->
                    new KvReply.Written(key.toString(), done.outcome().revision(), done.index())));
  }

  private static Value value(Context ctx, byte[] body) {
    String declared = RequestBodyReader.mediaType(ctx);
    // The fast path accepts a JSON object without a Content-Type, so this path must accept it too.
    boolean undeclaredJson =
        declared.isEmpty() && new String(body, UTF_8).stripLeading().startsWith("{");
    return switch (undeclaredJson ? RequestBodyReader.JSON : declared) {
      case RequestBodyReader.BYTES -> checked(body);
      case RequestBodyReader.JSON, CURL_DEFAULT -> {
        PutBody json = RequestBodyReader.parse(body, PutBody.class);
        yield value(json.value(), json.valueBase64());
      }
      default ->
          throw ProblemException.unsupportedMediaType(
              "Content-Type is '%s', but a value must be sent as %s {\"value\":\"…\"} or as %s"
                  .formatted(declared, RequestBodyReader.JSON, RequestBodyReader.BYTES));
    };
  }

  /** Decodes a value that is given either as text or as Base64, but not both. */
  static Value value(Optional<String> text, Optional<String> base64) {
    if (text.isPresent() == base64.isPresent()) {
      throw ProblemException.badRequest(
          "field 'value' is missing: give text as 'value' or bytes as 'valueBase64', not both");
    }
    try {
      return checked(
          text.map(characters -> RequestParser.utf8("value", characters))
              .or(() -> base64.map(Base64.getDecoder()::decode))
              .orElse(NO_BODY));
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest("field 'valueBase64' is not Base64: " + e.getMessage());
    }
  }

  private static Value checked(byte[] bytes) {
    if (bytes.length > Value.MAX_BYTES_FOR_ALL) {
      throw ProblemException.tooLarge(
          "the value has %d bytes, the limit is %d: split it across several keys"
              .formatted(bytes.length, Value.MAX_BYTES_FOR_ALL));
    }
    return Value.of(bytes);
  }

  private void get(Context ctx) {
    RequestParser.checkParameters(ctx, "consistency");
    Key key = RequestParser.pathKey(ctx);
    var preconditions = Preconditions.of(ctx);
    router.read(ctx, (keys, stale) -> answer(ctx, keys.get(key), key, preconditions, stale));
  }

  private static void answer(
      Context ctx,
      StateReadResult.Found<Optional<KeyValue>> read,
      Key key,
      Preconditions preconditions,
      boolean stale) {

    KvResponseWriter.position(ctx, read.appliedIndex(), read.revision());
    KeyValue found = read.value().orElseThrow(() -> absent(key, read));
    boolean wanted = preconditions.allowRead(found);
    ctx.header("ETag", "\"" + found.modRevision() + "\"");
    ctx.header("Vary", "Accept");
    if (!wanted) {
      ctx.status(304);
    } else if (RequestParser.header(ctx, "Accept").orElse("").startsWith(RequestBodyReader.BYTES)) {
      byte[] value = found.value().bytes();
      // Jetty would send a large value in chunks, and a client could not learn its size in advance.
      ctx.res().setContentLength(value.length);
      ctx.contentType(RequestBodyReader.BYTES).result(value);
    } else {
      KvResponseWriter.json(ctx, new KeyValueJson.Value(found, read.appliedIndex(), stale));
    }
  }

  /** Creates the 404 for a read whose key does not exist. */
  static ProblemException absent(Key key, StateReadResult.Found<Optional<KeyValue>> read) {
    return ProblemException.notFound(
        "key '%s' does not exist (index %d, revision %d)"
            .formatted(key, read.appliedIndex(), read.revision()));
  }

  /** Returns the size of a read's result in bytes. */
  static int valueBytes(StateReadResult.Found<Optional<KeyValue>> read) {
    return read.value().map(KeyValue::bytes).orElse(0);
  }

  private void delete(Context ctx) {
    RequestParser.checkParameters(ctx);
    Key key = RequestParser.pathKey(ctx);
    var preconditions = Preconditions.of(ctx);
    List<Operation> operations = List.of(new Operation.Delete(key));
    router.route(
        ctx,
        true,
        () ->
            WriteExecutor.execute(
                ctx,
                router.blockingStore(),
                preconditions.ofWrite(key, () -> router.freshKeys(ctx, false).revisionOf(key)),
                operations,
                done ->
                    new KvReply.Deleted(
                        key.toString(),
                        done.outcome().results().getFirst()
                                instanceof OperationResult.DeleteDone(boolean existed)
                            && existed,
                        done.outcome().revision(),
                        done.index())));
  }
}
