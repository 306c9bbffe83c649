package sys.storage.raft.engine.state.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;

/**
 * Assembles a page from slices of one revision, so that a long read does not block writes.
 *
 * <p>If that revision is compacted between two slices, the page ends there. If the page has no key
 * yet, the read restarts from the beginning, because a newer revision may have keys in the part
 * that was already scanned.
 */
public final class RangeReader {

  private RangeReader() {}

  public static StateReadResult<RangePage> read(
      RangeQuery query, Function<RangeQuery, StateReadResult<Keyspace.Slice>> slices) {
    while (true) {
      switch (slices.apply(query)) {
        case StateReadResult.Compacted<Keyspace.Slice>(long requested, long oldest) -> {
          return new StateReadResult.Compacted<>(requested, oldest);
        }
        case StateReadResult.Future<Keyspace.Slice>(long requested, long newest) -> {
          return new StateReadResult.Future<>(requested, newest);
        }
        case StateReadResult.Found<Keyspace.Slice>(
                Keyspace.Slice first,
                long revision,
                long appliedIndex) -> {
          RangePage page = page(query, first, revision, slices);
          // If more keys may follow, the caller needs at least one key to continue from.
          if (!page.items().isEmpty() || !page.more()) {
            return new StateReadResult.Found<>(page, revision, appliedIndex);
          }
        }
      }
    }
  }

  private static RangePage page(
      RangeQuery query,
      Keyspace.Slice first,
      long revision,
      Function<RangeQuery, StateReadResult<Keyspace.Slice>> slices) {
    var items = new ArrayList<KeyValue>(first.items());
    long bytes = bytes(first.items());
    Optional<Key> resumeAfter = first.resumeAfter();
    while (resumeAfter.isPresent() && items.size() < query.limit() && bytes < RangePage.MAX_BYTES) {
      var rest =
          new RangeQuery(
              query.prefix(), resumeAfter, query.limit() - items.size(), OptionalLong.of(revision));
      if (!(slices.apply(rest)
          instanceof StateReadResult.Found<Keyspace.Slice>(Keyspace.Slice slice, long _, long _))) {
        break;
      }
      items.addAll(slice.items());
      bytes += bytes(slice.items());
      resumeAfter = slice.resumeAfter();
    }
    return new RangePage(items, resumeAfter);
  }

  private static long bytes(List<KeyValue> items) {
    return items.stream().mapToLong(KeyValue::bytes).sum();
  }
}
