package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.ReadableKeys;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.store.query.LeaderQuery;
import sys.storage.raft.engine.store.query.PageCodec;
import sys.storage.raft.engine.store.query.QueryExecutor;
import sys.storage.raft.engine.store.query.QueryRequest;
import sys.storage.raft.server.http.RequestAuth;
import sys.storage.raft.server.http.RequestMemory;

/** Reads keys for the user of one request, and counts the result as the request's memory. */
sealed interface KeyReader {
  StateReadResult.Found<Optional<KeyValue>> get(Key key) throws RefusedException;

  StateReadResult<RangePage> page(RangeQuery query) throws RefusedException;

  /** Returns the revision of a key's value, or 0 if the key is absent. Needs no permission. */
  long revisionOf(Key key) throws RefusedException;

  /** Reads this member's state. */
  record Local(Context ctx, ReadableKeys state) implements KeyReader {
    @Override
    public StateReadResult.Found<Optional<KeyValue>> get(Key key) {
      RequestAuth.of(ctx).requireRead(ctx, key);
      return RequestMemory.of(ctx).read(() -> state.get(key), KvRoutes::valueBytes);
    }

    @Override
    public StateReadResult<RangePage> page(RangeQuery query) {
      RequestAuth.of(ctx).requireRead(ctx, query.prefix());
      return RequestMemory.of(ctx).read(() -> state.range(query), KvListAndBatchRoutes::pageBytes);
    }

    @Override
    public long revisionOf(Key key) {
      return state.get(key).value().map(KeyValue::modRevision).orElse(0L);
    }
  }

  /** Reads the leader's state, for a member that lags or was removed. */
  record AtLeader(Context ctx, BlockingStore store) implements KeyReader {
    @Override
    public StateReadResult.Found<Optional<KeyValue>> get(Key key) throws RefusedException {
      return single(new LeaderQuery.OneKey(key));
    }

    @Override
    public StateReadResult<RangePage> page(RangeQuery query) throws RefusedException {
      return ask(new LeaderQuery.Page(query), 0);
    }

    @Override
    public long revisionOf(Key key) throws RefusedException {
      return single(new LeaderQuery.KeyRevision(key)).value().map(KeyValue::modRevision).orElse(0L);
    }

    private StateReadResult.Found<Optional<KeyValue>> single(LeaderQuery query)
        throws RefusedException {
      var read = (StateReadResult.Found<RangePage>) ask(query, 0);
      return new StateReadResult.Found<>(
          read.value().items().stream().findFirst(), read.revision(), read.appliedIndex());
    }

    /** Most replies are small, so memory is reserved only after the leader has asked for that. */
    private StateReadResult<RangePage> ask(LeaderQuery query, long roomBytes)
        throws RefusedException {
      try {
        Caller caller = RequestAuth.of(ctx).caller(ctx);
        return PageCodec.decode(store.query(new QueryRequest(caller, query, roomBytes)));
      } catch (EtcdFailure refused) {
        if (refused.reason() != EtcdFailure.Reason.RESPONSE_TOO_LARGE) {
          throw RequestAuth.of(ctx).problem(ctx, refused);
        }
        // An earlier attempt may hold memory, and a request must not wait while it holds any.
        RequestMemory.of(ctx).giveBack();
        RequestMemory.of(ctx).take(QueryExecutor.PAGE_ROOM_BYTES);
        return ask(query, QueryExecutor.PAGE_ROOM_BYTES);
      }
    }
  }
}
