package sys.storage.raft.server.http.api;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.client.kv.BatchOperation;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestParser;

/** Serves {@code /kv}: GET lists keys one page at a time, and POST executes an atomic batch. */
final class KvListAndBatchRoutes {

  static final int MAX_PAGE_KEYS = 1_000;

  private static final int DEFAULT_PAGE_KEYS = 100;
  private static final int MAX_BATCH_BYTES = 4 << 20;
  private static final int MAX_BATCH_OPERATIONS = 1_000;

  private final LeaderRouter router;

  KvListAndBatchRoutes(LeaderRouter router) {
    this.router = router;
  }

  void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.KEYS.path(), this::page);
    routes.post(HttpRoute.KEYS.path(), this::batch);
  }

  private void page(Context ctx) {
    RequestParser.checkParameters(ctx, "prefix", "after", "limit", "revision", "consistency");
    RangeQuery query = query(ctx);
    router.read(ctx, (keys, stale) -> answer(ctx, keys.page(query), stale));
  }

  private static RangeQuery query(Context ctx) {
    long limit =
        RequestParser.parameter(ctx, "limit")
            .map(text -> RequestParser.number("limit", text))
            .orElse((long) DEFAULT_PAGE_KEYS);
    if (limit < 1 || limit > MAX_PAGE_KEYS) {
      throw ProblemException.badRequest(
          "limit %d is outside 1..%d".formatted(limit, MAX_PAGE_KEYS));
    }
    OptionalLong revision =
        RequestParser.parameter(ctx, "revision").stream()
            .mapToLong(text -> RequestParser.number("revision", text))
            .findFirst();
    return new RangeQuery(
        RequestParser.keyParameter(ctx, "prefix"),
        RequestParser.keyParameter(ctx, "after"),
        (int) limit,
        revision);
  }

  private static void answer(Context ctx, StateReadResult<RangePage> read, boolean stale) {
    switch (read) {
      case StateReadResult.Found<RangePage>(RangePage page, long revision, long index) -> {
        KvResponseWriter.position(ctx, index, revision);
        KvResponseWriter.json(ctx, new KeyValueJson.Range(page, revision, index, stale));
      }
      case StateReadResult.Compacted<RangePage>(long requested, long oldest) ->
          throw ProblemException.compacted(
              "revision %d is compacted: read at a newer revision; the oldest available is %d"
                  .formatted(requested, oldest));
      case StateReadResult.Future<RangePage>(long requested, long newest) ->
          throw ProblemException.badRequest(
              "revision %d does not exist yet, the newest is %d".formatted(requested, newest));
    }
  }

  /** Returns the heap that a page takes. */
  static int pageBytes(StateReadResult<RangePage> read) {
    return read instanceof StateReadResult.Found<RangePage>(RangePage page, long _, long _)
        ? page.bytes() + page.items().size() * KeyValue.OBJECT_BYTES
        : 0;
  }

  private void batch(Context ctx) {
    RequestParser.checkParameters(ctx);
    for (String header : List.of("If-Match", "If-None-Match")) {
      if (RequestParser.header(ctx, header).isPresent()) {
        throw ProblemException.badRequest(
            header + " does not apply to a batch: use 'ifRevision' or 'ifAbsent' in an operation");
      }
    }
    RequestBodyReader.requireJson(ctx);
    byte[] body = RequestBodyReader.read(ctx, MAX_BATCH_BYTES);
    List<BatchOperation> parts =
        RequestBodyReader.parse(body, BatchOperation.Batch.class).operations();
    if (parts.isEmpty() || parts.size() > MAX_BATCH_OPERATIONS) {
      throw ProblemException.badRequest(
          "operations has %d elements, but must have 1 to %d"
              .formatted(parts.size(), MAX_BATCH_OPERATIONS));
    }
    var conditions = new ArrayList<Condition>();
    var operations = new ArrayList<Operation>();
    var written = new HashSet<Key>();
    for (int i = 0; i < parts.size(); i++) {
      BatchOperation part = parts.get(i);
      String field = "operations[%d].key".formatted(i);
      Key key =
          part.action().equals(BatchOperation.DELETE)
              ? RequestParser.storedKey(field, part.key())
              : RequestParser.key(field, part.key());
      condition(part, key).ifPresent(conditions::add);
      if (!part.action().equals(BatchOperation.CHECK) && !written.add(key)) {
        throw ProblemException.badRequest(
            "operations[%d] writes key '%s' twice: a batch can write each key only once"
                .formatted(i, key));
      }
      operations.add(operation(part, key));
    }
    ExpensiveRequestLogger.noteKeys(ctx, parts.stream().map(BatchOperation::key));
    router.route(
        ctx,
        true,
        () ->
            WriteExecutor.execute(
                ctx,
                router.blockingStore(),
                conditions,
                operations,
                done -> new KvReply.Committed(done.outcome().revision(), done.index())));
  }

  private static Optional<Condition> condition(BatchOperation part, Key key) {
    boolean absent = part.ifAbsent().orElse(false);
    if (absent && part.ifRevision().isPresent()) {
      throw ProblemException.badRequest(
          "'ifAbsent' and 'ifRevision' are mutually exclusive (key '%s')".formatted(key));
    }
    part.ifRevision()
        .filter(revision -> revision < 0)
        .ifPresent(revision -> {
          throw ProblemException.badRequest(
              ("'ifRevision' is %d, but must be 0 or greater; 0 means that the key does not"
                      + " exist (key '%s')")
                  .formatted(revision, key));
        });
    if (part.action().equals(BatchOperation.CHECK) && !absent && part.ifRevision().isEmpty()) {
      throw ProblemException.badRequest(
          "the 'check' action for key '%s' has no condition: set 'ifRevision' or 'ifAbsent'"
              .formatted(key));
    }
    return absent
        ? Optional.of(new Condition.Absent(key))
        : part.ifRevision().map(revision -> new Condition.ModRevisionIs(key, revision));
  }

  private static Operation operation(BatchOperation part, Key key) {
    boolean hasValue = part.value().isPresent() || part.valueBase64().isPresent();
    return switch (part.action()) {
      case BatchOperation.PUT ->
          new Operation.Put(key, KvRoutes.value(part.value(), part.valueBase64()));
      case BatchOperation.DELETE -> withoutValue(hasValue, new Operation.Delete(key));
      case BatchOperation.CHECK -> withoutValue(hasValue, new Operation.Get(key));
      default ->
          throw ProblemException.badRequest(
              "unknown action '%s': use put, delete or check".formatted(part.action()));
    };
  }

  private static Operation withoutValue(boolean hasValue, Operation operation) {
    if (hasValue) {
      throw ProblemException.badRequest(
          "'value' and 'valueBase64' are allowed only with the 'put' action");
    }
    return operation;
  }
}
